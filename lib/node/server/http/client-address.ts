// Which address a request counts for. Anyone can send X-Forwarded-For, so only the part that our own proxies added is
// believed.
import 'server-only';
import { BlockList, isIP } from 'node:net';

const familyOf = (address: string): 'ipv4' | 'ipv6' => (isIP(address) === 4 ? 'ipv4' : 'ipv6');

/** Some proxies add the port, and a server that listens on IPv6 sees IPv4 addresses with a prefix. */
const bare = (address: string): string =>
  address
    .trim()
    .replace(/^\[(.*)\](?::\d+)?$|^([\d.]+):\d+$/, '$1$2')
    .replace(/^::ffff:(?=\d+\.)|%.*/gi, '');

/** One IPv6 customer has all addresses that share the first 64 bits. */
function networkOf(address: string): string {
  if (isIP(address) !== 6) return address;
  const [head = [], tail = []] = new URL(`http://[${address}]`).hostname
    .slice(1, -1)
    .split('::')
    .map((part) => part.split(':').filter(Boolean));
  const groups = [...head, ...Array<string>(8 - head.length - tail.length).fill('0'), ...tail];
  return `${groups.slice(0, 4).join(':')}::/64`;
}

/** `proxies` are addresses or networks, such as `172.16.0.0/12`. */
export function addressFinder(proxies: readonly string[]): (peer: string, forwardedFor?: string) => string {
  const trusted = new BlockList();
  for (const [address = '', bits] of proxies.map((proxy) => proxy.split('/'))) {
    if (bits) trusted.addSubnet(address, Number(bits), familyOf(address));
    else trusted.addAddress(address, familyOf(address));
  }
  return (peer, forwardedFor = '') => {
    let address = bare(peer);
    for (const earlier of forwardedFor.split(',').map(bare).reverse()) {
      if (!isIP(earlier) || !trusted.check(address, familyOf(address))) break;
      address = earlier;
    }
    return networkOf(address);
  };
}

import { BlockList, isIP } from 'node:net';

const loopback = new BlockList();
loopback.addSubnet('127.0.0.0', 8);
loopback.addAddress('::1', 'ipv6');

/** Whether a name or an address means this machine. An IPv6 address may have the brackets that it has in a URL. */
export function isLoopback(host: string): boolean {
  const address = host.replace(/^\[|\]$/g, '');
  if (!isIP(address)) return /^localhost\.?$/i.test(host);
  return loopback.check(address, isIP(address) === 4 ? 'ipv4' : 'ipv6');
}

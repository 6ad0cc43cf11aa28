// The addresses at which other devices reach the site.
import { existsSync } from 'node:fs';
import { isIPv6 } from 'node:net';
import os from 'node:os';
import type { PhoneReach } from '#lib/sync/phone.ts';
import { isLoopback } from './loopback.ts';
import type { Environment } from './schema.ts';

type Interface = Pick<os.NetworkInterfaceInfo, 'address' | 'family' | 'internal'>;
export type HostMachine = { readonly interfaces: NodeJS.Dict<readonly Interface[]>; readonly isContainer: boolean };
export type ListenSettings = Pick<Environment, 'LISTEN_ADDRESS' | 'PORT'>;
export type AddressSettings = ListenSettings & Pick<Environment, 'NEXTAUTH_URL'>;

/** A machine that runs containers can have dozens. */
const maxAddresses = 3;
/** The networks of containers, virtual machines and VPNs. A phone is seldom in one, so they come last. */
const virtualName = /^(docker|podman|br-|bridge|veth|virbr|virtualbox|vbox|vm|lx[cd]|cni|u?tun|tap|wg|tailscale|zt)/i;

export const meansAllAddresses = (address: string): boolean => ['0.0.0.0', '::'].includes(address);

export const urlAt = (host: string, port: number): string => `http://${isIPv6(host) ? `[${host}]` : host}:${port}`;

export function thisMachine(): HostMachine {
  const isContainer = existsSync('/.dockerenv') || existsSync('/run/.containerenv');
  try {
    return { interfaces: os.networkInterfaces(), isContainer };
  } catch {
    // Some sandboxes forbid the question.
    return { interfaces: {}, isContainer };
  }
}

/** Where the site listens in the network, the likeliest first. Null if it listens only on this machine. */
export function networkUrlsOf(
  { LISTEN_ADDRESS = '::', PORT }: ListenSettings,
  { interfaces }: HostMachine,
): readonly string[] | null {
  if (isLoopback(LISTEN_ADDRESS)) return null;
  if (!meansAllAddresses(LISTEN_ADDRESS)) return [urlAt(LISTEN_ADDRESS, PORT)];
  return Object.entries(interfaces)
    .sort(([one], [other]) => Number(virtualName.test(one)) - Number(virtualName.test(other)))
    .flatMap(([, list = []]) => list)
    .filter(({ internal, family, address }) => !internal && family === 'IPv4' && !address.startsWith('169.254.'))
    .slice(0, maxAddresses)
    .map(({ address }) => urlAt(address, PORT));
}

/** Null for an address that would lead a phone to itself. */
export function sharedUrlOf(address: string): URL | null {
  if (!URL.canParse(address)) return null;
  const url = new URL(address);
  return isLoopback(url.hostname) || /\.localhost$|^0\.0\.0\.0$|^\[::\]$/.test(url.hostname) ? null : url;
}

/** `pageOrigin` is where the learner has the site open. */
export function phoneReachOf(settings: AddressSettings, machine: HostMachine, pageOrigin = ''): PhoneReach {
  const urls = networkUrlsOf(settings, machine);
  const site = sharedUrlOf(settings.NEXTAUTH_URL);
  // With another port, the address belongs to a proxy, which can reach a site that other machines cannot.
  const isShut = !urls && site?.protocol === 'http:' && site.port === String(settings.PORT);
  const known = [isShut ? null : site, sharedUrlOf(pageOrigin)].flatMap((url) => url?.origin ?? []);
  if (known[0]) return { kind: 'reachable', origins: [known[0]], isContainerAddress: false };
  if (!urls) return { kind: 'only-this-machine' };
  if (urls.length === 0) return { kind: 'no-network' };
  return { kind: 'reachable', origins: urls, isContainerAddress: machine.isContainer };
}

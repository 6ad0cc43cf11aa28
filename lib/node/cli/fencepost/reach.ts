// What the start says about who can connect to the site, and how a phone does.
import { renderUnicodeCompact } from 'uqr';
import {
  type AddressSettings,
  type HostMachine,
  type ListenSettings,
  networkUrlsOf,
  phoneReachOf,
} from '#lib/node/settings/addresses.ts';
import { reachAdvice } from '#lib/sync/phone.ts';

export function reachOf(settings: ListenSettings, machine: HostMachine): string {
  const urls = networkUrlsOf(settings, machine);
  if (!urls) return 'Network: only this machine can connect';
  const where = urls.length > 0 ? ` at ${urls.join(' or ')}` : '';
  return `Network: other machines can connect${where} (LISTEN_ADDRESS=127.0.0.1 keeps them out)`;
}

/** A terminal's theme changes only the first 16 colours, so these are the same on a dark and a light one. */
const blackOnWhite = (line: string): string => `\x1b[38;5;16;48;5;231m${line}\x1b[0m`;

export function phoneLinesOf(settings: AddressSettings, machine: HostMachine): readonly string[] {
  const reach = phoneReachOf(settings, machine);
  if (reach.kind !== 'reachable') return [`Phone: ${reachAdvice[reach.kind]}`];
  const [origin = ''] = reach.origins;
  // uqr draws the light squares unless it inverts.
  const picture = renderUnicodeCompact(origin, { border: 4, invert: true }).split('\n');
  return [
    ...picture.map(blackOnWhite),
    `Phone: scan this for ${origin}`,
    ...(reach.isContainerAddress ? [reachAdvice.container] : []),
    'To take your progress along, choose “Open on my phone” in the site’s menu.',
  ];
}

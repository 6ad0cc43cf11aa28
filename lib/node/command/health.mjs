// @ts-check
// `fencepost health` asks the running site, for monitors and containers that have no curl.
import { isIPv6 } from 'node:net';
import { stop } from './report.mjs';

/**
 * Where this machine reaches a server that listens at this address, or at all addresses.
 *
 * @type {(port: number, address?: string) => string}
 */
export function localUrl(port, address = '0.0.0.0') {
  const host = ['0.0.0.0', '::'].includes(address) ? '127.0.0.1' : address;
  return `http://${isIPv6(host) ? `[${host}]` : host}:${port}`;
}

/** @type {(settings: import('./settings.mjs').Settings) => Promise<void>} */
export async function health({ port, listenAddress }) {
  const url = localUrl(port, listenAddress);
  const answer = await fetch(`${url}/api/health`, { signal: AbortSignal.timeout(10_000) })
    .then((response) => response.json())
    .catch(() => null);
  if (!answer?.database) stop(`Fencepost does not answer at ${url}.`);
  if (!answer.ok) stop(`The database ${answer.database}. The site's log says why.`);
  console.log(`Fencepost ${answer.version} at ${url} can save.`);
}

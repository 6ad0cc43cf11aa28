// `fencepost health` asks the running site, for monitors and containers that have no curl.
import { stop } from '#lib/node/install/report.mjs';
import { meansAllAddresses, urlAt } from '#lib/node/settings/addresses.ts';

/** Where this machine reaches a server that listens at this address, or at all addresses. */
export const localHost = (address = '0.0.0.0'): string => (meansAllAddresses(address) ? '127.0.0.1' : address);

export async function health({
  PORT,
  LISTEN_ADDRESS,
}: import('#lib/node/settings/read.ts').SiteSettings): Promise<void> {
  const url = urlAt(localHost(LISTEN_ADDRESS), PORT);
  const answer = await fetch(`${url}/api/health`, { signal: AbortSignal.timeout(10_000) })
    .then((response) => response.json())
    .catch(() => null);
  if (!answer?.database) stop(`Fencepost does not answer at ${url}.`);
  if (!answer.ok) stop(`The database ${answer.database}. The site's log says why.`);
  console.log(`Fencepost ${answer.version} at ${url} can save.`);
}

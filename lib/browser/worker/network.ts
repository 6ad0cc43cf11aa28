// Tells a dead network from a slow page. While an answer is late, a second, tiny request checks that the server is
// still there.
import { canReachServer } from '../offline/reach-server.ts';

const lateMs = 1_500;
const checkMs = 3_500;
/** Soon after a failure the check is short, so that a hanging network does not delay every click by seconds. */
const quickCheckMs = 600;
const rememberMs = 30_000;

let failedAt = Number.NEGATIVE_INFINITY;

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Resolves when the server is gone, or some time after the request has ended. */
async function watchServer(isWaiting: () => boolean): Promise<void> {
  if (Date.now() - failedAt < rememberMs && !(await canReachServer(quickCheckMs))) return;
  do await pause(lateMs);
  while (isWaiting() && (await canReachServer(checkMs)));
  if (isWaiting()) failedAt = Date.now();
}

/** The server's answer, however long it takes. Null if the server cannot be reached. */
export async function fromNetwork(request: Request): Promise<Response | null> {
  const giveUp = new AbortController();
  let isWaiting = true;
  void watchServer(() => isWaiting).then(() => isWaiting && giveUp.abort());
  const response = await fetch(request, { signal: giveUp.signal }).catch(() => null);
  isWaiting = false;
  // A proxy answers with 502 and above for a server that is down, but also for a single page that failed.
  if (!response || (response.status >= 502 && !(await canReachServer(checkMs)))) return null;
  failedAt = Number.NEGATIVE_INFINITY;
  return response;
}

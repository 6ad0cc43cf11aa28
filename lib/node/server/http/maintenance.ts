// What the server does when it starts, and then once an hour. Each step is safe to run in several processes at once.
import 'server-only';
import { deleteOldTries } from '#lib/node/store/site/throttles.ts';
import { finishDepartures, removeEmptyGuests } from '../account/deletion.ts';
import { reportFailure } from '../health/health.ts';

const everyMs = 3_600_000;

async function maintain(now: number): Promise<void> {
  await deleteOldTries(now);
  await finishDepartures();
  await removeEmptyGuests(now);
}

export function startMaintenance(): void {
  const run = (): void => void maintain(Date.now()).catch(reportFailure);
  run();
  setInterval(run, everyMs).unref();
}

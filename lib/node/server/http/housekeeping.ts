// What the server does when it starts, and then once an hour.
import 'server-only';
import { removeEmptyGuests } from '../account/deletion.ts';
import { reportFailure } from '../health.ts';
import { noteTime } from '../session/clock.ts';

const everyMs = 3_600_000;

async function tidy(): Promise<void> {
  await noteTime(Date.now());
  await removeEmptyGuests(Date.now());
}

export function keepHouse(): void {
  const run = (): void => void tidy().catch(reportFailure);
  run();
  setInterval(run, everyMs).unref();
}

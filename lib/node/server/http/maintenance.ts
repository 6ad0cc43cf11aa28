// What the server does when it starts, and then once an hour.
import 'server-only';
import { removeEmptyGuests } from '../account/deletion.ts';
import { reportFailure } from '../health/health.ts';

const everyMs = 3_600_000;

export function startMaintenance(): void {
  const run = (): void => void removeEmptyGuests(Date.now()).catch(reportFailure);
  run();
  setInterval(run, everyMs).unref();
}

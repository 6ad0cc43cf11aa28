import { clientMarks } from './clients.ts';
import { faultMarks } from './faults.ts';
import { lockMarks } from './lock.ts';
import type { AccountRun, RunMark } from './marks.ts';
import { storeMarks } from './store.ts';

export function accountOf(run: AccountRun): readonly RunMark[] {
  return [...lockMarks(run), ...clientMarks(run), ...faultMarks(run), ...storeMarks(run)];
}

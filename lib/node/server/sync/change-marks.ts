// Tells a tab whether what it shows may have changed.
import 'server-only';
import { findMarksFor } from '#lib/node/store/last-writes.ts';
import { type ChangeMarks, tabHeader } from '#lib/sync/change-marks.ts';
import { visitorId } from '#lib/sync/operation.ts';
import type { Viewer } from '../session/viewer.ts';
import { learnerDay } from '../session/zone.ts';

const startedAt = Math.round(performance.timeOrigin);

/** Null for a program, or a page of an earlier release. */
export const tabOf = ({ headers }: Request): string | null =>
  /^[\w-]{1,80}$/.exec(headers.get(tabHeader) ?? '')?.[0] ?? null;

/** Read them before the data that they stand for. Another user or a new day changes everything too. */
export async function loadChangeMarks(who: Viewer | null, tab: string | null): Promise<ChangeMarks> {
  if (!who) return { work: visitorId, drafts: '', startedAt };
  const marks = await findMarksFor(who.id, tab ?? '');
  const { date } = await learnerDay(Date.now());
  return { work: [who.id, date, marks.get('work')].join(' '), drafts: marks.get('drafts') ?? '', startedAt };
}

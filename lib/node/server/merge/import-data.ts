// Merges a data file that has been read, a part in each transaction, or previews what that would do.
import 'server-only';
import { readFile } from 'node:fs/promises';
import { deserialize } from 'node:v8';
import { type ImportReport, leaveOutText } from '#lib/cards/import.ts';
import type { DataPart } from '#lib/node/data-file/parts.ts';
import { giveWay } from '#lib/node/give-way.ts';
import { type ImportJob, pathIn } from '#lib/node/import-reader/job.ts';
import type { ImportTarget } from '../cards/import/import.ts';
import { type CardChange, newMerge } from './merge.ts';
import { mergePart } from './merge-part.ts';
import type { LeaveOut } from './rules/rule.ts';

export async function importData(
  job: ImportJob,
  batches: number,
  { userId, write, signal, store }: ImportTarget,
  report: ImportReport,
): Promise<ImportReport> {
  const omit: LeaveOut = (why, name) => leaveOutText(report.omitted, why, name);
  const merge = { ...newMerge(true, omit), report, sameQuestion: job.chosen.sameQuestion };
  for (let batch = 0; batch < batches; batch += 1) {
    signal?.throwIfAborted();
    const part = deserialize(await readFile(pathIn(job, `batch-${batch}`))) as DataPart;
    await (write ? store((tx) => mergePart(tx, part, merge)) : mergePart(userId, part, merge));
    await giveWay();
  }
  const cards: Record<CardChange, number> = { added: 0, updated: 0, unchanged: 0 };
  for (const change of merge.cards.values()) cards[change] += 1;
  const { ReviewLog: reviews = 0, OwnCard: _, ...progress } = merge.changes;
  return { ...report, ...cards, reviews, progress };
}

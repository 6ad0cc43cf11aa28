// Stores the cards of a file that has been read, a batch in each transaction, or previews what that would do.
import 'server-only';
import { readFile } from 'node:fs/promises';
import type { ImportReport } from '#lib/cards/import.ts';
import { maxOwnCards } from '#lib/cards/own-card.ts';
import type { FileNote } from '#lib/node/anki/read/file-note.ts';
import { fileTagOf, isNamedFileTag } from '#lib/node/anki/read/tags.ts';
import { type ImportJob, pathIn } from '#lib/node/import-reader/job.ts';
import type { Owner, Transaction } from '#lib/node/store/database.ts';
import { cardOfRow, countOwnCards, findTexts, isTagUsed } from '#lib/node/store/own-cards.ts';
import { possibleGuids } from './match.ts';
import { type ImportRun, planBatch } from './plan.ts';
import { storedFor, storePlan } from './store.ts';

/**
 * Unrelated files may have the same name, such as `export.csv`. Each still gets a tag of its own. `tag` comes from the
 * file's name. If some of its first `notes` came in under that name, it is the same file.
 */
async function ownTag(userId: string, tag: string, notes: readonly FileNote[]): Promise<string> {
  const known = (await findTexts(userId, notes.flatMap(possibleGuids))).flatMap((row) => cardOfRow(row).tags);
  for (let number = 1; ; number += 1) {
    const numbered = number === 1 ? tag : `${tag}-${number}`;
    if (known.includes(numbered) || !(await isTagUsed(userId, numbered))) return numbered;
  }
}

export type ImportTarget = {
  readonly userId: string;
  /** False for a preview. */
  readonly write: boolean;
  readonly signal?: AbortSignal | undefined;
  /** Runs a transaction of the user. */
  store(work: (tx: Transaction) => Promise<void>): Promise<void>;
};

const roomFor = async (owner: Owner): Promise<number> => maxOwnCards - (await countOwnCards(owner));

export async function importCards(
  job: ImportJob,
  batches: number,
  { userId, write, signal, store }: ImportTarget,
  report: ImportReport,
): Promise<ImportReport> {
  const { now } = job;
  const { sameQuestion } = job.chosen;
  const overlap = { rows: 0, byFile: new Map() };
  const run: ImportRun = { userId, write, now, report, sameQuestion, overlap, room: await roomFor(userId) };
  const named = fileTagOf(job.chosen.name);
  let tag = isNamedFileTag(named) ? undefined : named;
  for (let batch = 0; batch < batches; batch += 1) {
    signal?.throwIfAborted();
    const read = JSON.parse(await readFile(pathIn(job, `batch-${batch}`), 'utf8')) as FileNote[];
    tag ??= await ownTag(userId, named, read);
    const notes = read.map((note) => ({ ...note, tags: note.tags.map((one) => (one === named ? tag! : one)) }));
    if (!write) planBatch(notes, await storedFor(userId, notes), run);
    else {
      await store(async (tx) => {
        // Another import may have used some of it.
        run.room = await roomFor(tx);
        await storePlan(tx, planBatch(notes, await storedFor(tx, notes), run));
      });
    }
  }
  return report;
}

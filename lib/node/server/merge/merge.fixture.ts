// Learners with a row in every table, their data files, and an import that starts no process.

import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import { text } from 'node:stream/consumers';
import { FSRS6_DEFAULT_WEIGHTS } from 'ts-fsrs/models/fsrs-6';
import { exercises } from '#content/exercises/index.ts';
import { emptyReport, type ImportResult } from '#lib/cards/import.ts';
import { dayAt } from '#lib/day.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { readFile } from '#lib/node/import-reader/file.ts';
import { pathIn } from '#lib/node/import-reader/job.ts';
import { transact } from '#lib/node/store/database.ts';
import { saveDrafts } from '#lib/node/store/drafts.ts';
import { saveEvening } from '#lib/node/store/evenings.ts';
import { saveCodeDraft, saveFirstReview } from '#lib/node/store/exercise-work.ts';
import { hearing } from '#lib/practice/interview/interview.fixture.ts';
import type { ImportTarget } from '../cards/import/import.ts';
import { storeNote } from '../cards/notes.ts';
import { storeFit } from '../cards/stats/store.ts';
import { dataFile } from '../export/data.ts';
import { now, studiedLearner } from '../export/export.fixture.ts';
import type { Site } from '../fresh-site.fixture.ts';
import { storeSettings } from '../plan/plan.ts';
import { storeAttempt } from '../practice/attempts.ts';
import { startInterview } from '../practice/interviews.ts';
import { allCases, mockOf } from '../practice/mocks.ts';
import { storePuzzle } from '../puzzles/puzzles.ts';
import { storePrediction } from '../quiz/predictions.ts';
import { storeAnswer } from '../quiz/save-answer.ts';
import { importData } from './import-data.ts';

// biome-ignore lint/suspicious/noExplicitAny: tests reach into these rows and damage them.
export type FileRow = Record<string, any>;
export type Tables = Record<string, FileRow[]>;

export const choices = {
  interview: '2026-11-10',
  minutes: 25,
  level: 'staff',
  zone: 'UTC',
  kept: ['fencing'],
} as const;

export async function wholeLearner(site: Site): Promise<string> {
  const userId = await studiedLearner(site);
  const quiz = allLessons().flatMap(({ quizzes }) => quizzes.filter(({ kind }) => kind === 'single'))[0]!;
  const { demo, question } = allLessons().flatMap(({ predictions }) => predictions)[0]!;
  const design = { text: 'A lock.', hearing: hearing('lock-alone') };
  const mock = mockOf(allCases.find(({ questionId }) => questionId === 'booking')!, [], { ...design, id: 'seed' });
  const spoken = { questionId: 'booking', ...design, seconds: 40, mock };
  await storeSettings(userId, choices, now);
  await storeNote(userId, 'lesson:fencing', { text: 'The store checks.', seen: [] }, now);
  await storeAnswer(userId, { id: randomUUID(), quizId: quiz.id, given: [0], sureness: 2 }, now);
  await storePrediction(userId, { id: randomUUID(), demo, question, given: 'x', sureness: 3, correct: false }, now);
  await storePuzzle(userId, 'open-seat', 15, now);
  await startInterview(userId, { id: randomUUID(), ...spoken }, now);
  await storeAttempt(
    userId,
    { id: randomUUID(), questionId: 'leader', level: 'senior' as const, choices: { lock: 'etcd' }, seconds: 0 },
    now + 1,
  );
  await transact(userId, async (tx) => {
    const steps = [
      { kind: 'lesson', slug: 'seat-14a', passages: ['intro'], minutes: 5, outcome: 'done' },
      { kind: 'cards', cards: ['fencing-who-checks'], minutes: 1 },
    ] as const;
    const tried = {
      kind: 'lesson',
      slug: 'sql',
      passages: ['intro'],
      minutes: 5,
      firstTry: 'Lock both rows.',
    } as const;
    await saveEvening(tx, dayAt(now, 'UTC').date, [...steps, tried], now);
    await saveDrafts(tx, [{ name: 'cron.spoken', writer: 'laptop', at: now, value: '{"text":"Half an"}' }]);
    await saveFirstReview(tx, exercises[0]!.id, true, now);
    await saveCodeDraft(tx, 'own', { source: 'lock()', at: now }, false);
  });
  await storeFit(userId, {
    weights: FSRS6_DEFAULT_WEIGHTS.with(2, 5),
    reviews: 400,
    lossBefore: 0.4,
    lossAfter: 0.3,
    at: now,
  });
  return userId;
}

export const fileOf = async (userId: string): Promise<string> => text(await dataFile(userId, now));
export const tablesOf = async (userId: string): Promise<Tables> => JSON.parse(await fileOf(userId)).tables;
export const fileWith = (tables: object): string => JSON.stringify({ format: 'fencepost', version: 1, tables });

/** What a learner has, without who they are, and without the ids and the order of arrival that an import changes. */
export function progressIn({ User: _, OAuthAccount: __, ...tables }: Tables): Tables {
  const timeOf = (id: string): string | undefined => tables.ReviewLog?.find((row) => row.id === id)?.at;
  const plain = (name: string, { id, version, seen, undoes, ...row }: FileRow): FileRow =>
    name === 'ReviewLog' ? { ...row, seen: seen ?? version - 1, undoes: timeOf(undoes) } : { ...row, version };
  const keyOf = (row: FileRow): string => `${row.cardId} ${row.at} ${row.createdAt} ${row.kind} ${row.seen}`;
  return Object.fromEntries(
    Object.entries(tables).map(([name, rows]) => [
      name,
      rows.map((row) => plain(name, row)).sort((one, other) => keyOf(one).localeCompare(keyOf(other))),
    ]),
  );
}

type Options = { readonly write?: boolean; readonly signal?: AbortSignal; readonly now?: number };

/** Stores no media. */
export async function importHere(
  userId: string,
  file: string | Uint8Array,
  options: Options = {},
): Promise<ImportResult> {
  const { write = true, signal } = options;
  const job = { folder: mkdtempSync(`${os.tmpdir()}/fencepost-data-`), chosen: {}, now: options.now ?? Date.now() };
  try {
    writeFileSync(pathIn(job, 'upload'), file);
    const read = readFile(job);
    if (read.kind === 'refused') return read;
    const report = { ...emptyReport(), skipped: read.skipped, omitted: read.omitted };
    const store: ImportTarget['store'] = (work) => transact(userId, work);
    return await importData(job, read.isData ? read.batches : 0, { userId, write, signal, store }, report);
  } finally {
    rmSync(job.folder, { recursive: true });
  }
}

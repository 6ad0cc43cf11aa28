// Reads and writes the rows of one batch of an import, with one statement for each table.
import 'server-only';
import type { FileNote } from '#lib/node/anki/read/file-note.ts';
import { fold, isAside, type Rules } from '#lib/study/fold.ts';
import { aboutCard } from '#lib/study/note.ts';
import { cardGaps } from '#lib/study/own-card.ts';
import type { CardState } from '#prisma/generated/client.ts';
import { logsOf } from './card-log.ts';
import { columnsOf, rowOf } from './card-rows.ts';
import type { Transaction } from './db.ts';
import { courseIdOf, type LogChange, type Plan, type Stored } from './import-plan.ts';
import { deleteRows } from './own-card-deletion.ts';
import { ownCardId } from './own-cards.ts';
import { rulesOf } from './rule-change.ts';

export async function storedFor(db: Transaction, userId: string, notes: readonly FileNote[]): Promise<Stored> {
  const texts = await db.ownCard.findMany({ where: { userId, guid: { in: notes.map(({ guid }) => guid) } } });
  const inFile = notes.flatMap(
    (note) => courseIdOf(note) ?? cardGaps(note.front).map((gap) => ownCardId(note.guid, gap)),
  );
  const ids = [...new Set([...inFile, ...texts.map(({ id }) => id)])];
  const noted = await db.note.findMany({
    where: { userId, about: { in: ids.map(aboutCard) } },
    select: { about: true },
  });
  const read = await db.lessonRead.findMany({ where: { userId }, select: { slug: true } });
  return {
    texts,
    logs: await logsOf(db, userId, { in: ids }),
    noted: new Set(noted.map(({ about }) => about)),
    lessonsRead: new Set(read.map(({ slug }) => slug)),
    rules: await rulesOf(db, userId),
  };
}

function stateOf(userId: string, { cardId, log, added }: LogChange, rules: Rules): CardState {
  const events = [...log, ...added];
  // Grades before a `set` do not change the result.
  const since = added.find(({ kind }) => kind === 'set')?.at ?? 0;
  const memory = fold(
    cardId,
    events.filter(({ kind, at }) => kind !== 'grade' || at >= since),
    rules,
  )!;
  return { userId, cardId, version: events.length, aside: isAside(events), ...columnsOf(memory) };
}

export async function storePlan(db: Transaction, userId: string, plan: Plan, rules: Rules): Promise<void> {
  const { texts, removed, logs, notes } = plan;
  await deleteRows(db, userId, removed);
  await db.ownCard.deleteMany({ where: { userId, id: { in: texts.map(({ id }) => id) } } });
  await db.cardState.deleteMany({
    where: { userId, cardId: { in: logs.map(({ cardId }) => cardId) } },
  });
  await db.ownCard.createMany({ data: texts });
  await db.cardState.createMany({ data: logs.map((change) => stateOf(userId, change, rules)) });
  await db.note.createMany({ data: notes });
  await db.reviewLog.createMany({
    data: logs.flatMap(({ cardId, log, added }) =>
      added.map((event, at) => ({ userId, cardId, ...rowOf(event, log.length + at + 1) })),
    ),
  });
}

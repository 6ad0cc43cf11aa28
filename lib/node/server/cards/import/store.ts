// Reads and writes the rows of one batch of an import, many in each statement.
import 'server-only';
import { aboutCard } from '#lib/cards/note.ts';
import { cardGaps } from '#lib/cards/own-card.ts';
import { fold, isAside, type Rules } from '#lib/cards/schedule/fold.ts';
import type { FileNote } from '#lib/node/anki/read/file-note.ts';
import type { CardState, Prisma } from '#prisma/generated/client.ts';
import { statementsIn, type Transaction } from '../../db.ts';
import { deleteRows } from '../card-deletion.ts';
import { logsOf } from '../card-log.ts';
import { columnsOf, rowOf } from '../card-rows.ts';
import { ownCardId } from '../cards.ts';
import { rulesOf } from '../rule-change.ts';
import { courseIdOf, type LogChange, type Plan, type Stored } from './plan.ts';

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
    rules: rulesOf(statementsIn(db).read, userId),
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

const rowsPerStatement = 70;

/** Prisma's `createMany` plans every call anew, which takes several times as long as storing the rows. */
async function insert(
  db: Transaction,
  into: `${'INSERT' | 'REPLACE'} INTO ${Prisma.ModelName}`,
  rows: readonly Record<string, unknown>[],
): Promise<void> {
  const columns = Object.keys(rows[0] ?? {});
  const places = `(${columns.map(() => '?').join()})`;
  for (let from = 0; from < rows.length; from += rowsPerStatement) {
    const values = rows.slice(from, from + rowsPerStatement).map((row) => columns.map((column) => row[column]));
    await db.$executeRawUnsafe(
      `${into} (${columns.join()}) VALUES ${values.map(() => places).join()}`,
      ...values.flat(),
    );
  }
}

export async function storePlan(db: Transaction, userId: string, plan: Plan, rules: Rules): Promise<void> {
  const states = plan.logs.map((change) => stateOf(userId, change, rules));
  const events = plan.logs.flatMap(({ cardId, log, added }) =>
    added.map((event, at) => ({ userId, cardId, ...rowOf(event, log.length + at + 1) })),
  );
  await deleteRows(db, userId, plan.removed);
  await insert(db, 'REPLACE INTO OwnCard', plan.texts);
  await insert(db, 'REPLACE INTO CardState', states);
  await insert(db, 'INSERT INTO ReviewLog', events);
  await insert(db, 'INSERT INTO Note', plan.notes);
}

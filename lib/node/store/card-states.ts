// The table CardState: the fold of each card's log. Raw SQL, since each page reads hundreds of rows, and saves would
// wait while Prisma maps them.
import { ownPrefix } from '#lib/cards/card.ts';
import type { QueuePlace } from '#lib/cards/schedule/fold.ts';
import { type Memory, untouchedMemory } from '#lib/cards/schedule/schedule.ts';
import { connect, type Owner, type Transaction } from './database.ts';
import type { CardState } from './generated/client.ts';
import { idList, inChunks, indexedBy, inMs, insertRows, type SqlRow, startsWith, storedTime } from './sql.ts';

export type CardStatus = QueuePlace & { readonly memory: Memory | null; readonly version: number };
export type StoredState = CardStatus & { readonly memory: Memory };
/** By card. */
export type CardStates = ReadonlyMap<string, StoredState>;
export type CardRange = { readonly first: string; readonly last: string };

export const unstarted: CardStatus = { memory: null, version: 0, aside: false };

type StateRow = [id: string, lastReview: Optional, lapsedAt: Optional, decay: Optional, paused: number, ...Ten<number>];
type Optional = number | null;
type Ten<T> = [T, T, T, T, T, T, T, T, T, T];

const select = `SELECT cardId, ${inMs('lastReview')}, ${inMs('lapsedAt')}, decay, paused, version, aside,
  ${inMs('due')}, stability, difficulty, scheduledDays, learningSteps, reps, lapses, state
  FROM CardState WHERE userId = :userId`;

function stateOfRow(row: StateRow): [string, StoredState] {
  const [id, lastReview, lapsedAt, decay, paused, version, aside, due, stability, difficulty, ...counts] = row;
  const [scheduledDays, learningSteps, reps, lapses, state] = counts;
  const columns = { due, stability, difficulty, scheduledDays, learningSteps, reps, lapses, state, lastReview };
  // During an update, the release before may save a grade, and it does not clear this column.
  const memory = lapsedAt === null || lapsedAt < (lastReview ?? 0) ? columns : { ...columns, lapsedAt };
  const stored = { memory: decay === null ? memory : { ...memory, decay }, version, aside: aside === 1 };
  return [id, paused === 1 ? { ...stored, paused: true } : stored];
}

async function selectStates(owner: Owner, sql: string, ids: readonly string[] = []): Promise<CardStates> {
  const { query, userId } = await connect(owner);
  return new Map((await query<StateRow>(sql, { userId, ids })).map(stateOfRow));
}

const selectByIds = `${select} AND cardId IN ${idList}`;
// Two ranges of the key, so that thousands of own cards between them are never visited.
const selectOfCourse = `${select} AND cardId < '${ownPrefix}' UNION ALL ${select} AND cardId > '${ownPrefix}~'`;

export const findStates = async (owner: Owner, ids: readonly string[]): Promise<CardStates> =>
  ids.length === 0 ? new Map() : selectStates(owner, selectByIds, ids);

export const findAllStates = (owner: Owner): Promise<CardStates> => selectStates(owner, select);

export const findCourseStates = (owner: Owner): Promise<CardStates> => selectStates(owner, selectOfCourse);

/** SQL for the date of a card that was only ever paused and resumed. */
export const untouchedDue = `'${storedTime(untouchedMemory.due)}'`;

const byDue = (part: string): string => `SELECT * FROM (SELECT cardId FROM CardState ${indexedBy('CardState_queue_idx')}
  WHERE userId = :userId AND aside = false AND ${startsWith('cardId', ownPrefix)} AND ${part} LIMIT :count) AS part`;

const isPast = `due > ${untouchedDue} AND due < :end`;
const selectNearDue = [
  `${isPast} ORDER BY due DESC, cardId DESC`,
  `${isPast} ORDER BY due, cardId`,
  'due >= :end ORDER BY due, cardId',
]
  .map(byDue)
  .join(' UNION ');

/** Up to `count` own cards of each kind: those that fell due last before `end`, the oldest, and the next ones. */
export async function listOwnNearDue(owner: Owner, end: number, count: number): Promise<readonly string[]> {
  const { query, userId } = await connect(owner);
  return (await query<[string]>(selectNearDue, { userId, end: storedTime(end), count })).flat();
}

/** A state's version is the length of its log. */
export async function listVersions(owner: Owner): Promise<readonly (readonly [cardId: string, version: number])[]> {
  const { query, userId } = await connect(owner);
  return query('SELECT cardId, version FROM CardState WHERE userId = :userId ORDER BY cardId', { userId });
}

/** All cards, in ranges of ids that have about `events` events each. */
export async function listCardRanges(owner: Owner, events: number): Promise<readonly CardRange[]> {
  const ranges: CardRange[] = [];
  let first = '';
  let size = 0;
  const rows = await listVersions(owner);
  for (const [at, [cardId, version]] of rows.entries()) {
    if (size === 0) first = cardId;
    size += version;
    if (size < events && at < rows.length - 1) continue;
    ranges.push({ first, last: cardId });
    size = 0;
  }
  return ranges;
}

export function saveStates(tx: Transaction, states: CardStates): Promise<void> {
  const rows = [...states].map(
    ([cardId, { version, aside, paused, memory }]): SqlRow<CardState> => ({
      userId: tx.userId,
      cardId,
      version,
      aside: Number(aside),
      paused: Number(paused === true),
      due: storedTime(memory.due),
      lastReview: memory.lastReview === null ? null : storedTime(memory.lastReview),
      lapsedAt: memory.lapsedAt === undefined ? null : storedTime(memory.lapsedAt),
      decay: memory.decay ?? null,
      stability: memory.stability,
      difficulty: memory.difficulty,
      scheduledDays: memory.scheduledDays,
      learningSteps: memory.learningSteps,
      reps: memory.reps,
      lapses: memory.lapses,
      state: memory.state,
    }),
  );
  return insertRows(tx, 'CardState', rows, ['userId', 'cardId']);
}

export async function deleteStates({ prisma, userId }: Transaction, cardIds: readonly string[]): Promise<void> {
  for (const ids of inChunks(cardIds)) await prisma.cardState.deleteMany({ where: { userId, cardId: { in: ids } } });
}

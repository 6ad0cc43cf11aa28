// The table CardState: the fold of each card's log.
import { ownPrefix } from '#lib/cards/card.ts';
import type { QueuePlace } from '#lib/cards/schedule/fold.ts';
import { type Memory, untouchedMemory } from '#lib/cards/schedule/schedule.ts';
import { givingWay } from '#lib/node/give-way.ts';
import { connect, type Owner, type Transaction } from './database.ts';
import type { CardState, Prisma } from './generated/client.ts';
import { inChunks, indexedBy, insertRows, type SqlRow, startsWith, storedTime } from './sql.ts';

export type CardStatus = QueuePlace & { readonly memory: Memory | null; readonly version: number };
export type StoredState = CardStatus & { readonly memory: Memory };
/** By card. */
export type CardStates = ReadonlyMap<string, StoredState>;
export type CardRange = { readonly first: string; readonly last: string };

export const unstarted: CardStatus = { memory: null, version: 0, aside: false };

type StateRow = Omit<CardState, 'userId'>;

/** Prisma would block other requests for over 200 ms while it reads thousands of rows. */
const rowsPerRead = 500;

function stateOfRow(row: StateRow): [string, StoredState] {
  const { cardId, version, aside, paused, due, lastReview, decay, ...numbers } = row;
  const memory = { due: due.getTime(), ...numbers, lastReview: lastReview?.getTime() ?? null };
  return [
    cardId,
    { memory: decay === null ? memory : { ...memory, decay }, version, aside, ...(paused && { paused }) },
  ];
}

/** One query for each filter on the card's id. */
async function selectStates(owner: Owner, filters: readonly Prisma.StringFilter<'CardState'>[]): Promise<CardStates> {
  const { prisma, userId } = await connect(owner);
  const rows: StateRow[] = [];
  for await (const cardId of givingWay(filters))
    rows.push(...(await prisma.cardState.findMany({ where: { userId, cardId }, omit: { userId: true } })));
  return new Map(rows.map(stateOfRow));
}

export function findStates(owner: Owner, ids: readonly string[]): Promise<CardStates> {
  const filters = inChunks(ids, rowsPerRead).map((some) => ({ in: some }));
  return selectStates(owner, filters);
}

export async function findAllStates(owner: Owner): Promise<CardStates> {
  const ids = (await listVersions(owner)).map(([cardId]) => cardId);
  return findStates(owner, ids);
}

/** Two ranges of the key, so that thousands of own cards between them are never visited. */
export const findCourseStates = (owner: Owner): Promise<CardStates> =>
  selectStates(owner, [{ lt: ownPrefix }, { gt: `${ownPrefix}~` }]);

/** SQL for the date of a card that was only ever paused and resumed. */
export const untouchedDue = `'${storedTime(untouchedMemory.due)}'`;

/** Raw SQL, since Prisma cannot name an index, and without this one SQLite sorts the whole deck. */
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

/** A state's version is the length of its log. Raw SQL, since it reads a whole deck at once. */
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

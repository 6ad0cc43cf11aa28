// The table CardState: the fold of each card's log.
import { ownPrefix } from '#lib/cards/card.ts';
import type { Place } from '#lib/cards/schedule/fold.ts';
import { type Memory, untouchedMemory } from '#lib/cards/schedule/schedule.ts';
import { makeMemo } from '#lib/memo.ts';
import { perProcess } from '#lib/node/per-process.ts';
import { connect, type Owner, type Transaction } from './database.ts';
import { idList, inChunks, indexedBy, inMs, insertInto, startsWith, storedTime, total } from './sql.ts';

export type State = Place & { readonly memory: Memory | null; readonly version: number };
export type StoredState = State & { readonly memory: Memory };
/** By card. */
export type States = ReadonlyMap<string, StoredState>;
export type CardRange = { readonly first: string; readonly last: string };

export const unstarted: State = { memory: null, version: 0, aside: false };

export type StateRow = [id: string, lastReview: number | null, decay: number | null, paused: number, ...Ten<number>];
type Ten<T> = [T, T, T, T, T, T, T, T, T, T];

export const stateColumns = `cardId, ${inMs('lastReview')}, decay, paused, version, aside, ${inMs('due')}, stability,
  difficulty, scheduledDays, learningSteps, reps, lapses, state`;
const select = `SELECT ${stateColumns} FROM CardState WHERE userId = :userId`;

export function stateOfRow(row: StateRow): [string, StoredState] {
  const [id, lastReview, decay, paused, version, aside, due, stability, difficulty, ...counts] = row;
  const [scheduledDays, learningSteps, reps, lapses, state] = counts;
  const memory = { due, stability, difficulty, scheduledDays, learningSteps, reps, lapses, state, lastReview };
  const stored = { memory: decay === null ? memory : { ...memory, decay }, version, aside: aside === 1 };
  return [id, paused === 1 ? { ...stored, paused: true } : stored];
}

async function selectStates(owner: Owner, sql: string, ids: readonly string[] = []): Promise<States> {
  const { query, userId } = await connect(owner);
  return new Map((await query<StateRow>(sql, { userId, ids })).map(stateOfRow));
}

const selectByIds = `${select} AND cardId IN ${idList}`;
// Two ranges of the key, so that thousands of own cards between them are never visited.
const ofCourse = (sql: string): string =>
  `${sql} AND cardId < '${ownPrefix}' UNION ALL ${sql} AND cardId > '${ownPrefix}~'`;
const selectOfCourse = ofCourse(select);
// Every event raises a version. A fit or a new rule changes only the memory.
const selectCourseStamp = ofCourse(
  `SELECT ${['version', 'stability', 'decay', inMs('due')].map(total)} FROM CardState WHERE userId = :userId`,
);

export const findStates = (owner: Owner, ids: readonly string[]): Promise<States> =>
  selectStates(owner, selectByIds, ids);

export const findAllStates = (owner: Owner): Promise<States> => selectStates(owner, select);

const courseStates = perProcess('course states', () => makeMemo<Promise<States>>(100));

/** Each page asks for these, often twice, and hundreds of rows cost five times as much as their sums. */
export async function findCourseStates(userId: string): Promise<States> {
  const stamp = await (await connect(userId)).query(selectCourseStamp, { userId });
  return courseStates(`${userId} ${stamp}`, () => selectStates(userId, selectOfCourse));
}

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
  let [first, size] = ['', 0];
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

const changing = [
  ...['version', 'aside', 'paused', 'due', 'lastReview', 'decay'],
  ...['stability', 'difficulty', 'scheduledDays', 'learningSteps', 'reps', 'lapses', 'state'],
];
const replaceStates = insertInto(
  'CardState',
  ['userId', 'cardId', ...changing],
  `ON CONFLICT (userId, cardId) DO UPDATE SET ${changing.map((column) => `${column} = excluded.${column}`)}`,
);

export function saveStates(tx: Transaction, states: States): Promise<void> {
  const rows = [...states].map(([cardId, { version, aside, paused, memory }]) => {
    const { due, lastReview, decay, stability, difficulty, scheduledDays, learningSteps, reps, lapses, state } = memory;
    return [
      ...[tx.userId, cardId, version, Number(aside), Number(paused === true)],
      ...[storedTime(due), lastReview === null ? null : storedTime(lastReview), decay ?? null],
      ...[stability, difficulty, scheduledDays, learningSteps, reps, lapses, state],
    ];
  });
  for (const cardId of states.keys()) tx.changed.cards.push({ cardId });
  return replaceStates(tx, rows);
}

export async function deleteStates(
  { prisma, userId, changed }: Transaction,
  cardIds: readonly string[],
): Promise<void> {
  for (const cardId of cardIds) changed.cards.push({ cardId });
  for (const ids of inChunks(cardIds)) await prisma.cardState.deleteMany({ where: { userId, cardId: { in: ids } } });
}

// The table ReviewLog: all that happened to each card. Raw SQL, since each grade reads a log and adds to it, and
// an import stores thousands of rows: Prisma would block other requests for too long.
import { ownPrefix } from '#lib/cards/card.ts';
import type { CardEvent } from '#lib/cards/schedule/fold.ts';
import { missedAtOf } from '#lib/cards/schedule/mistake.ts';
import type { GradeNumber, Memory } from '#lib/cards/schedule/schedule.ts';
import type { Day } from '#lib/day.ts';
import type { CardRange } from './card-states.ts';
import { connect, type Owner, type SqlValues, type Transaction } from './database.ts';
import type { ReviewLog } from './generated/client.ts';
import {
  countWhere,
  idList,
  inChunks,
  indexedBy,
  inMs,
  insertRows,
  type SqlRow,
  startsWith,
  storedTime,
} from './sql.ts';

/** By card, each in the order of arrival. */
export type Logs = ReadonlyMap<string, readonly CardEvent[]>;

type EventRow = [
  cardId: string,
  id: string,
  kind: CardEvent['kind'],
  at: number,
  seen: number,
  grade: GradeNumber,
  undoes: string,
  memory: string,
];

const eventColumns = `id, kind, ${inMs('at')}, coalesce(seen, version - 1), grade, undoes, memory`;
const selectLogs = (where: string): string =>
  `SELECT cardId, ${eventColumns} FROM ReviewLog WHERE userId = :userId AND ${where} ORDER BY cardId, version`;

function fromRow([, id, kind, at, seen, grade, undoes, memory]: EventRow): CardEvent {
  if (kind === 'grade') return { id, at, seen, kind, grade };
  if (kind === 'undo') return { id, at, seen, kind, undoes };
  return kind === 'set' ? { id, at, seen, kind, memory: JSON.parse(memory) as Memory } : { id, at, seen, kind };
}

async function readLogs(owner: Owner, sql: string, values: SqlValues): Promise<Logs> {
  const { query, userId } = await connect(owner);
  const logs = new Map<string, CardEvent[]>();
  for (const row of await query<EventRow>(sql, { ...values, userId } as SqlValues)) {
    const log = logs.get(row[0]) ?? [];
    log.push(fromRow(row));
    logs.set(row[0], log);
  }
  return logs;
}

const selectByIds = selectLogs(`cardId IN ${idList}`);
const selectByRange = selectLogs('cardId BETWEEN :first AND :last');

export const findLogs = (owner: Owner, cardIds: readonly string[]): Promise<Logs> =>
  cardIds.length > 0 ? readLogs(owner, selectByIds, { ids: cardIds }) : Promise.resolve(new Map());

export const findLogsIn = (owner: Owner, range: CardRange): Promise<Logs> => readLogs(owner, selectByRange, range);

export async function findLog(owner: Owner, cardId: string): Promise<readonly CardEvent[]> {
  return (await findLogs(owner, [cardId])).get(cardId) ?? [];
}

const selectWithId = `SELECT CASE WHEN userId = :userId THEN cardId END, ${eventColumns} FROM ReviewLog
  WHERE userId = :userId AND cardId = :cardId OR id = :id ORDER BY version`;

/** The log to which an event with this id is to be added. `isIdTaken` if another card or user has such an event. */
export async function findLogFor(
  { query, userId }: Transaction,
  cardId: string,
  id: string,
): Promise<{ readonly log: readonly CardEvent[]; readonly isIdTaken: boolean }> {
  const rows = await query<EventRow>(selectWithId, { userId, cardId, id });
  const log = rows.filter((row) => row[0] === cardId).map(fromRow);
  return { log, isIdTaken: log.length < rows.length };
}

/** An undo counts only on its own card, as in the fold. */
const notUndoneSince = `FROM ReviewLog ${indexedBy('ReviewLog_userId_at_idx')} WHERE userId = :userId AND at >= :since
  AND cardId || ' ' || id NOT IN (
    SELECT cardId || ' ' || undoes FROM ReviewLog WHERE userId = :userId AND at >= :since AND undoes IS NOT NULL)`;

const notImported = `NOT ${startsWith('id', 'import-')}`;

export type Activity = readonly [id: string, grades: number, firstGrade: number | null, lastBring: number | null];

const selectActivity = `SELECT cardId, ${countWhere(`kind = 'grade'`)},
  ${inMs(`min(at) FILTER (WHERE kind = 'grade')`)}, ${inMs(`max(at) FILTER (WHERE kind <> 'grade')`)}
  ${notUndoneSince} AND at <= :until AND kind IN ('grade', 'bring', 'miss') AND ${notImported} GROUP BY cardId`;

/** The cards that the learner graded, brought or missed on this day. */
export async function findActivity(owner: Owner, { start, end }: Day): Promise<ReadonlyMap<string, Activity>> {
  const { query, userId } = await connect(owner);
  const rows = await query<Activity>(selectActivity, { userId, since: storedTime(start), until: storedTime(end) });
  return new Map(rows.map((row) => [row[0], row]));
}

const selectLastGrade = `SELECT cardId, ${inMs('at')} FROM ReviewLog ${indexedBy('ReviewLog_userId_at_idx')}
  WHERE userId = :userId AND kind = 'grade' AND ${notImported} ORDER BY ReviewLog.at DESC LIMIT 1`;

/** The card that the learner graded last, even if they took that back. */
export async function findLastGrade(owner: Owner): Promise<{ readonly cardId: string; readonly at: number } | null> {
  const { query, userId } = await connect(owner);
  const [row] = await query<[string, number]>(selectLastGrade, { userId });
  return row ? { cardId: row[0], at: row[1] } : null;
}

/** Earlier releases logged a miss as `bring`. Only a miss brings a point's card, or an own card made for a miss. */
const isMiss = `(kind = 'miss' OR kind = 'bring' AND ${startsWith('cardId', 'practice-')})`;
const madeForMisses = `SELECT id FROM OwnCard ${indexedBy('OwnCard_userId_guid_idx')}
  WHERE userId = :userId AND guid > 'miss:' AND guid < 'miss;'`;
const kindNow = `CASE WHEN ${isMiss} OR kind = 'bring' AND cardId IN (${madeForMisses}) THEN 'miss' ELSE kind END`;

const selectWithMisses = (ids: string): string => `SELECT cardId, ${eventColumns.replace('kind', kindNow)}
  FROM ReviewLog WHERE userId = :userId AND cardId IN ${ids} ORDER BY cardId`;

/** Only for reading: these logs have `miss` also where an earlier release has stored `bring`. */
export const findLogsWithMisses = (owner: Owner, ids: readonly string[]): Promise<Logs> =>
  readLogs(owner, selectWithMisses(idList), { ids });

const lastTime = (condition: string): string => `coalesce(${inMs(`max(at) FILTER (WHERE ${condition})`)}, 0)`;
const isFailure = `grade = 1 OR ${isMiss}`;
const maxDayMs = 25 * 3_600_000;

/** A card's last review would have closed an older mistake, unless an import has set its time. */
const lastReview = `(SELECT ${inMs('lastReview')} FROM CardState
  WHERE CardState.userId = :userId AND CardState.cardId = ReviewLog.cardId)`;
const failedLately = (range: string): string => `SELECT cardId FROM ReviewLog ${indexedBy('ReviewLog_notPassed_idx')}
  WHERE userId = :userId AND ${range} AND coalesce(grade, 1) = 1 AND kind IN ('grade', 'miss', 'bring', 'set')
  GROUP BY cardId HAVING ${countWhere(`kind = 'set'`)} > 0 OR ${inMs('max(at)')} + ${maxDayMs} > coalesce(${lastReview}, 0)`;

/** Leaves out the mistakes that are closed in every time zone, which in time are nearly all. */
const missedAmong = (range: string): string => `SELECT cardId FROM ReviewLog
  WHERE userId = :userId AND cardId IN (${failedLately(range)})
  GROUP BY cardId HAVING ${countWhere(isFailure)} > 0
    AND (count(undoes) > 0 OR ${lastTime('grade > 1')} < ${lastTime(isFailure)} + ${maxDayMs})`;

// Three ranges of keys, so that the logs of thousands of imported cards are never visited.
const selectMissed = selectWithMisses(`(${missedAmong(`cardId < '${ownPrefix}'`)}
  UNION ${missedAmong(`cardId > '${ownPrefix}~'`)} UNION ${madeForMisses})`);

/** The cards with an open mistake, and when each was last missed. */
export async function findMistakes(owner: Owner, today: Day): Promise<ReadonlyMap<string, number>> {
  const mistakes = new Map<string, number>();
  for (const [cardId, log] of await readLogs(owner, selectMissed, {})) {
    const missedAt = missedAtOf(cardId, log, today);
    if (missedAt !== undefined) mistakes.set(cardId, missedAt);
  }
  return mistakes;
}

const selectForgotten = `SELECT cardId ${notUndoneSince} AND grade = 1`;

/** The cards that got the grade Again since then. */
export async function findForgotten(owner: Owner, since: number): Promise<ReadonlySet<string>> {
  const { query, userId } = await connect(owner);
  return new Set((await query<[string]>(selectForgotten, { userId, since: storedTime(since) })).flat());
}

const selectFailures = `SELECT cardId, ${inMs('at')} ${notUndoneSince} AND (${isFailure}) AND ${notImported}`;

/** Each Again and each miss on this site since then. */
export async function listFailures(owner: Owner, since: number): Promise<readonly (readonly [string, number])[]> {
  const { query, userId } = await connect(owner);
  return query(selectFailures, { userId, since: storedTime(since) });
}

/** `log` is what is stored already. */
export type LogChange = { readonly cardId: string } & Readonly<Record<'log' | 'added', readonly CardEvent[]>>;

export function addEvents(tx: Transaction, cards: readonly LogChange[]): Promise<void> {
  const rows = cards.flatMap(({ cardId, log: { length }, added }) =>
    added.map(
      (event, at): SqlRow<ReviewLog> => ({
        userId: tx.userId,
        cardId,
        id: event.id,
        version: length + at + 1,
        kind: event.kind,
        at: storedTime(event.at),
        grade: event.kind === 'grade' ? event.grade : null,
        undoes: event.kind === 'undo' ? event.undoes : null,
        memory: event.kind === 'set' ? JSON.stringify(event.memory) : null,
        seen: event.seen === length + at ? null : event.seen,
      }),
    ),
  );
  return insertRows(tx, 'ReviewLog', rows);
}

export async function deleteLogs({ prisma, userId }: Transaction, cardIds: readonly string[]): Promise<void> {
  for (const ids of inChunks(cardIds)) await prisma.reviewLog.deleteMany({ where: { userId, cardId: { in: ids } } });
}

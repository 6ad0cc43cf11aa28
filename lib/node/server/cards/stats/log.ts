// Reads a learner's whole log in parts, so that other requests get the database and the processor in between.
import 'server-only';
import { setImmediate } from 'node:timers/promises';
import { type Entry, type Series, seriesOf } from '#lib/cards/stats/series.ts';
import type { Database } from '../../db.ts';
import type { CardRange } from '../card-log.ts';

/** Ranges of card ids that have about `events` events each. A state's version is the length of its log. */
export async function* cardRanges(db: Database, userId: string, events: number): AsyncGenerator<CardRange> {
  const ranges = await db.$queryRaw<CardRange[]>`
    SELECT min(cardId) AS gte, max(cardId) AS lte
    FROM (SELECT cardId, sum(version) OVER (ORDER BY cardId) AS total FROM CardState WHERE userId = ${userId})
    GROUP BY CAST(total / ${events} AS INTEGER)`;
  for (const range of ranges) {
    yield range;
    await setImmediate();
  }
}

/** Selects and orders events like `standing` in lib/cards/schedule/fold.ts, but in SQL, because Prisma's rows take many times as long. */
export async function allSeries(db: Database, userId: string): Promise<readonly Series[]> {
  const all: Series[] = [];
  for await (const { gte, lte } of cardRanges(db, userId, 5_000)) {
    const cards = await db.$queryRaw<{ entries: string }[]>`
      WITH log AS NOT MATERIALIZED (SELECT * FROM ReviewLog WHERE userId = ${userId} AND cardId BETWEEN ${gte} AND ${lte})
      SELECT json_group_array(
        json_array(CAST(round(unixepoch(at, 'subsec') * 1000) AS INTEGER), grade, memory ->> 'lastReview')
        ORDER BY at, coalesce(seen, version - 1), id
      ) AS entries
      FROM log
      WHERE kind IN ('grade', 'set') AND cardId || id NOT IN (SELECT cardId || undoes FROM log WHERE undoes IS NOT NULL)
      GROUP BY cardId`;
    for (const { entries } of cards) all.push(...seriesOf(JSON.parse(entries) as readonly Entry[]));
  }
  return all;
}

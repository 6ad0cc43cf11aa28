// Counts and lists a learner's own cards without loading them. The database sorts the cards into groups that no filter
// tells apart, so the filters are written only once, in lib/cards/deck. Each statement covers one slice of the deck,
// so that none blocks other requests for 200 ms.
import { State } from 'ts-fsrs';
import { type Standing, soonMs } from '#lib/cards/deck/choice.ts';
import type { CardGroup } from '#lib/cards/deck/tally.ts';
import type { Day } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import { connect, type SqlValue } from '../database.ts';
import { cardOfRow } from '../own-cards.ts';
import { idList, inMs, storedTime } from '../sql.ts';

/** Whose cards, and what their standing depends on. */
export type DeckView = {
  readonly userId: string;
  readonly today: Day;
  readonly forgotten: ReadonlySet<string>;
  /** When each open mistake was last missed. */
  readonly mistakes: ReadonlyMap<string, number>;
};

type Position = readonly [createdAt: string, id: string];
/** The cards from `start` up to `end`, oldest first. With `ids`, only those among them. */
export type Slice = { readonly start: Position; readonly end: Position; readonly ids?: readonly string[] };

export type OwnGroup = CardGroup & { readonly key: string };
export type Listed = readonly [id: string, version: number, due: number | null, bytes: number];

export const cardsPerSlice = 500;
/** Both sides of a card can have tens of kilobytes. */
const textsPerRead = 100;
const wholeDeck: Slice = { start: [storedTime(Date.UTC(1000, 0)), ''], end: [storedTime(Date.UTC(9999, 0)), ''] };

const inRange = `OwnCard.userId = :userId
  AND (createdAt, id) >= (:startAt, :startId) AND (createdAt, id) < (:endAt, :endId)`;

const rangeOf = ({ start, end }: Slice): Record<string, string> => ({
  startAt: start[0],
  startId: start[1],
  endAt: end[0],
  endId: end[1],
});

const selectPosition = `SELECT createdAt, id FROM OwnCard WHERE ${inRange}
  ORDER BY createdAt, id LIMIT 1 OFFSET ${cardsPerSlice}`;

/** Oldest first. */
export async function listSlices(userId: string, { start, end }: Slice = wholeDeck): Promise<readonly Slice[]> {
  const [next] = await (await connect(userId)).query<Position>(selectPosition, { userId, ...rangeOf({ start, end }) });
  return next ? [{ start, end: next }, ...(await listSlices(userId, { start: next, end }))] : [{ start, end }];
}

type Text = readonly [id: string, createdAt: string, front: string, back: string, tags: string];

const selectTexts = `SELECT id, createdAt, front, back, tags FROM OwnCard WHERE ${inRange}
  ORDER BY createdAt, id LIMIT ${textsPerRead + 1}`;

/** The texts of a slice, a few at a time. */
export async function* eachText(userId: string, slice: Slice): AsyncGenerator<readonly Text[]> {
  const { query } = await connect(userId);
  for (let start: Position | undefined = slice.start; start;) {
    const rows: Text[] = await query<Text>(selectTexts, { userId, ...rangeOf({ ...slice, start }) });
    const next = rows[textsPerRead];
    yield rows.slice(0, textsPerRead);
    start = next && [next[1], next[0]];
  }
}

const listOf = (name: string): string => idList.replaceAll(':ids', `:${name}`);

const flag = (condition: string): string => `CASE WHEN ${condition} THEN 'y' ELSE 'n' END`;

/** As `standingOf`, `isDue` and `dueAsMistake`. */
const standing = `CASE WHEN paused THEN 'paused' WHEN aside THEN 'aside'
  WHEN coalesce(state, ${State.New}) = ${State.New} THEN 'new' WHEN state <> ${State.Review} THEN 'learning'
  WHEN id IN ${listOf('missedEarlier')} THEN 'due' WHEN due >= :dayEnd THEN 'later'
  WHEN lastReview >= :dayStart AND ${inMs('due')} >= ${inMs('lastReview')} + ${dayMs} THEN 'later' ELSE 'due' END`;

/** Such as `due ynnnfencing ["redis"]`. */
const groupKey = `${standing} || ' ' || ${flag('due < :near')} || ${flag(`id IN ${listOf('forgotten')}`)}
  || ${flag(`id IN ${listOf('missed')}`)} || ${flag('gap > 0')} || coalesce(lesson, '') || ' ' || tags`;

function groupOf([key, count]: readonly [string, number]): OwnGroup {
  const [, standing, near, forgotten, missed, cloze, lesson = '', tags = '[]'] = /^(\w+) (.)(.)(.)(.)(\S*) (.*)$/s.exec(
    key,
  )!;
  const card = cardOfRow({ id: '', gap: Number(cloze === 'y'), front: '', back: '', lesson, tags });
  return {
    key,
    count,
    of: 'own',
    lesson: card.lesson,
    kind: card.kind,
    depth: card.depth,
    tags: card.tags,
    standing: standing as Standing,
    isNear: near === 'y' || missed === 'y',
    isMistake: missed === 'y',
    forgotten: forgotten === 'y',
  };
}

const from = ({ ids }: Slice): string => `FROM OwnCard
  LEFT JOIN CardState ON CardState.userId = OwnCard.userId AND cardId = id
  WHERE ${inRange} ${ids ? `AND id IN ${listOf('ids')}` : ''}`;

function valuesOf({ userId, today, forgotten, mistakes }: DeckView, slice: Slice): Record<string, SqlValue> {
  return {
    userId,
    ...rangeOf(slice),
    ids: slice.ids ?? [],
    forgotten: [...forgotten],
    missed: [...mistakes.keys()],
    missedEarlier: [...mistakes].flatMap(([id, at]) => (at < today.start ? id : [])),
    dayStart: storedTime(today.start),
    dayEnd: storedTime(today.end),
    near: storedTime(today.end + soonMs),
  };
}

export async function countGroups(view: DeckView, slice: Slice): Promise<readonly OwnGroup[]> {
  if (slice.ids?.length === 0) return [];
  const { query } = await connect(view.userId);
  const sql = `SELECT ${groupKey}, count(*) ${from(slice)} GROUP BY 1`;
  return (await query<[string, number]>(sql, valuesOf(view, slice))).map(groupOf);
}

const orders = { oldest: 'createdAt, id', newest: 'createdAt DESC, id DESC', soonest: 'due, createdAt, id' } as const;

export type ListWindow = { readonly order: keyof typeof orders; readonly take: number; readonly skip?: number };

/** The cards of a slice that are in these groups. */
export async function listInGroups(
  view: DeckView,
  slice: Slice,
  groups: readonly OwnGroup[],
  { order, take, skip = 0 }: ListWindow,
): Promise<readonly Listed[]> {
  const { query } = await connect(view.userId);
  const sql = `SELECT id, coalesce(version, 0), ${inMs('due')}, octet_length(front) + octet_length(back)
    ${from(slice)} AND ${groupKey} IN ${listOf('keys')} ORDER BY ${orders[order]} LIMIT :take OFFSET :skip`;
  const keys = groups.map(({ key }) => key);
  return query<Listed>(sql, { ...valuesOf(view, slice), keys, take, skip });
}

// Several runs on one axis, a row for each. A row is its run's lanes folded into one: who holds the lock, and what
// becomes of each write.
import type { Ms } from '#lib/lock/index.ts';
import { oneAtATime } from './pace.ts';
import type { TimedArrow, TimedSpan, TimedState, Timeline } from './timeline.ts';

/** The best wording first and the shortest last. */
export type RowWords = { readonly at: Ms; readonly labels: readonly string[] };

export type RowVerdict = {
  readonly text: string;
  readonly shortText?: string;
  readonly tone: 'broken' | 'held' | 'strong';
};

export type RowTelling = {
  readonly id: string;
  readonly name: string;
  readonly shortName?: string | undefined;
  /** What keeps the lock for its holder, in the system's own term. */
  readonly hold: string;
  /** Once its run is over: how it has ended, and why. */
  readonly verdict: RowVerdict;
  readonly reason: readonly string[];
  /** The verdict for a cell of the table of results. */
  readonly brief: RowVerdict;
  /** How a holder lost the lock without releasing it. */
  readonly losses: readonly RowWords[];
};

export type TimedRow = RowTelling & {
  readonly end: Ms;
  readonly holders: readonly (Pick<TimedSpan, 'from' | 'to' | 'hue' | 'terms'> & { readonly who: string })[];
  readonly totals: readonly TimedState[];
  readonly writes: readonly (Pick<TimedArrow, 'at' | 'hue'> & { readonly who: string })[];
};
export type RowsTimeline = Timeline & { readonly rows: readonly TimedRow[] };

export const rowsOf = (timeline: Timeline | RowsTimeline): readonly TimedRow[] =>
  'rows' in timeline ? timeline.rows : [];

/** The lanes of a row besides its own: where its arrows begin and point to. */
export const partOf = (row: string, part: 'from' | 'to'): string => `${row} ${part}`;

/** One bar for each holder. That is true of a majority too, as long as only one of its servers fails. */
function holdsOf({ spans, end }: Timeline, lane: string): TimedSpan[] {
  const held = spans.filter(({ kind }) => kind === 'held').toSorted((one, two) => one.from - two.from);
  return [...new Set(held.map(({ hue }) => hue))].map((hue) => {
    const own = held.filter((span) => span.hue === hue);
    const to = Math.min(end, Math.max(...own.map((span) => span.to)));
    return { ...own[0]!, lane, to };
  });
}

function folded({ timeline, ...told }: RowTelling & { readonly timeline: Timeline }): Omit<RowsTimeline, 'sentences'> {
  const { id, reason } = told;
  const { lanes, states, end } = timeline;
  const nameOf = (hue: number | null): string => lanes.find((lane) => lane.hue === hue)?.name ?? '';
  const store = lanes.find(({ kind }) => kind === 'store')?.id;
  const harms = states.filter(({ isHarmed }) => isHarmed);
  const writes = timeline.arrows.filter(({ kind, to, at }) => kind !== 'read' && to === store && at <= end);
  const harmless = writes.filter(({ at, hue }) => !harms.some((harm) => harm.at === at && harm.hue === hue));
  // A row stands for the whole lock, and not for one server's key.
  const holds = holdsOf(timeline, id).map((hold) => ({
    ...hold,
    labels: hold.labels.map((label) => label.replace('’s key', ' holds it')),
  }));
  const saves = harmless.filter(({ kind }) => kind === 'write');
  return {
    ...timeline,
    lanes: [{ id, kind: 'lock', name: '', hue: null }],
    spans: holds,
    arrows: harmless.map((write) => ({ ...write, lane: partOf(id, 'from'), to: partOf(id, 'to'), sentAt: write.at })),
    states: harms.map((harm) => ({ ...harm, lane: id, labels: reason })),
    rows: [
      {
        ...told,
        end,
        holders: holds.map((hold) => ({ ...hold, who: nameOf(hold.hue) })),
        totals: states,
        writes: saves.map(({ at, hue }) => ({ at, hue, who: nameOf(hue) })),
      },
    ],
  };
}

/** `shared` is what all the runs have in common: the lane of the fault, and the sentences. */
export function sideBySide(
  runs: readonly (RowTelling & { readonly timeline: Timeline })[],
  shared: Pick<Timeline, 'lanes' | 'spans' | 'notes' | 'sentences'>,
): RowsTimeline {
  const rows = runs.map(folded);
  const end = Math.max(...rows.map((row) => row.end));
  return {
    ...shared,
    length: Math.max(...rows.map(({ length }) => length)),
    end,
    sentences: oneAtATime(shared.sentences, end),
    lanes: [shared, ...rows].flatMap(({ lanes }) => lanes),
    spans: [shared, ...rows].flatMap(({ spans }) => spans),
    arrows: rows.flatMap(({ arrows }) => arrows),
    states: rows.flatMap(({ states }) => states),
    hands: [],
    rows: rows.flatMap((row) => row.rows),
  };
}

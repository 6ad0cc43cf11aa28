// Where the labels of a still story stand: inside their bar, or in the first row above their lane that has room.
import type { TimedNote, TimedSpan } from '../clock/timeline.ts';
import { placeLabel, type Spot, type TakenBox, type Wish } from '../place-labels.ts';
import { type Moment, storeLane } from '../run.ts';
import { minWidth, type StoryLabel } from '../story.ts';
import { widthOf } from '../text-width.ts';
import type { Lanes, LaneWithRows } from './lanes.ts';
import { barPadding } from './spread.ts';
import type { StillTimeline } from './still-account.ts';

type Words = Omit<Wish, 'spots'>;

/** In pixels: half the width of an arrow's head or a fault's sign. */
const signRadius = 5;

/** As in a live demo. */
const barTones: { readonly [kind in TimedSpan['kind']]?: StoryLabel['tone'] } = {
  state: 'strong',
  harmed: 'inverse',
  waiting: 'muted',
  frozen: 'backed',
  busy: 'backed',
  'cut off': 'backed',
};

export function stillLabels(
  { spans, arrows, notes, ending, harm, pins = [] }: StillTimeline,
  states: readonly TimedSpan[],
  x: (at: Moment) => number,
  lanes: Lanes,
): StoryLabel[] {
  const laneOf = (id: string): LaneWithRows => lanes.get(id) as LaneWithRows;
  const all = [...lanes.values()];
  const around = (at: Moment, y: number, radius = signRadius): TakenBox => {
    return { y, left: x(at) * minWidth - radius, right: x(at) * minWidth + radius + 2 };
  };
  /** Before the first step, only the store’s state has a label. */
  const begun = (span: TimedSpan): number => x(span.from) + (states.includes(span) ? 0 : 0.001);
  const taken: TakenBox[] = [];
  const place = (words: Words, spots: readonly Spot[]): StoryLabel[] => {
    const placed = placeLabel(minWidth, { ...words, spots }, taken);
    return placed ? [placed] : [];
  };
  const names = all.flatMap(({ title, y }) =>
    title.flatMap((line, at) =>
      place({ labels: [line], hue: null, tone: 'muted' }, [
        { x: 0, y: y + 15 * (at - (title.length - 1) / 2), side: 0 },
      ]),
    ),
  );
  taken.push(
    ...notes.flatMap(({ isFault, lane, at }) => (isFault ? around(at, laneOf(lane).y) : [])),
    ...arrows.flatMap(({ lane, sentAt }) => (laneOf(lane).kind === 'client' ? around(sentAt, laneOf(lane).y) : [])),
    ...arrows.map(({ lane, to, at, kind }) => {
      const { y, height } = laneOf(to);
      return around(at, y - Math.sign(y - laneOf(lane).y) * (height / 2 + 10), kind === 'refused' ? 9 : signRadius);
    }),
  );

  /** A thin line leads from it to its place, unless an arrow does. */
  function above({ rows, y }: LaneWithRows, at: number, words: Words, hasLine = true): StoryLabel[] {
    const half = widthOf(words.labels[0] ?? '') / 2 - 2;
    const nudges = hasLine ? [0, half / 2, -half / 2, half, -half] : [];
    const spots = rows.flatMap((row): Spot[] => [
      ...nudges.map((nudge) => ({ x: at, y: row, side: 0, nudge }) as const),
      ...([1, -1] as const).flatMap((side) => [4, 8].map((gap) => ({ x: at, y: row, side, nudge: side * gap }))),
      ...(row === rows[0] ? [] : [{ x: at, y: row, side: 0 } as const]),
    ]);
    return place({ since: at, ...words, pointsTo: hasLine ? y : null }, spots);
  }

  /** In the longest stretch that marks and other labels leave free. */
  function inside(span: TimedSpan): StoryLabel[] {
    const { kind, lane, from, to, labels } = span;
    if (kind === 'both' || kind === 'believed') return [];
    const { y } = laneOf(lane);
    let left = x(from) * minWidth;
    let right = x(to) * minWidth;
    for (const other of taken.filter((box) => box.y === y && box.left < right && left < box.right)) {
      if (other.left - left > right - other.right) right = Math.min(right, other.left);
      else left = Math.max(left, other.right);
    }
    const tone = barTones[kind];
    const isBold = tone === 'strong' || tone === 'inverse';
    const fitting = labels.filter((one) => widthOf(one, isBold) + barPadding <= right - left);
    const isCentred = tone === 'muted' || tone === 'backed';
    const at = Math.round((1000 * (isCentred ? (left + right) / 2 : left)) / minWidth) / 1000;
    const words = { labels: fitting, hue: null, tone, since: isCentred ? at : begun(span), isEnding: span === harm };
    const placed = place(words, [{ x: at, y, side: isCentred ? 0 : 1 }]);
    // No other label of the lane may stand on the red.
    if (span === harm) taken.push({ y, left: x(from) * minWidth, right: x(to) * minWidth });
    return placed;
  }

  function outside(span: TimedSpan): StoryLabel[] {
    const { kind, lane, hue, from, to, labels } = span;
    const isRed = kind === 'both' || kind === 'harmed';
    const words: Words = {
      labels: labels.slice(-1),
      hue: kind === 'held' || kind === 'believed' ? hue : null,
      tone: isRed ? 'broken' : undefined,
      since: begun(span),
      isEnding: span === harm,
    };
    // The band's label stands between the lanes of the first two clients.
    const second = kind === 'both' && all.find((one) => one.hue === 1);
    const middle = (x(from) + x(to)) / 2;
    return above(second || laneOf(lane), middle, words).map((label) => (second ? { ...label, pointsTo: null } : label));
  }

  function ofNote({ lane, at, hue, labels }: TimedNote): StoryLabel[] {
    const arrow = arrows.find((one) => one.to === lane && one.at === at);
    const isBelow = arrow && laneOf(arrow.lane).y < laneOf(lane).y;
    return above(laneOf(lane), x(at), { labels: labels.slice(0, 1), hue }, !isBelow);
  }

  /** Harm is named from its moment on, so that it cannot read as an earlier arrow's. The lane above may have room. */
  function harmed(words: Words): StoryLabel[] {
    const { rows } = laneOf(storeLane);
    const client = all.findLast(({ kind }) => kind === 'client');
    const busy = spans.filter(({ lane, kind }) => lane === client?.id && kind !== 'both');
    taken.push(
      ...busy.map(({ lane, from, to }) => ({ y: laneOf(lane).y, left: x(from) * minWidth, right: x(to) * minWidth })),
    );
    const at = x(ending.at);
    const tried = client ? [...rows.slice(0, 1), client.y, ...rows.slice(1)] : rows;
    return place(
      { ...words, since: at },
      tried.map((row) => ({ x: at, y: row, side: 1, nudge: 4 })),
    );
  }

  const bars = [...(harm ? [harm] : []), ...states, ...spans.filter((one) => one !== harm && one.labels.length > 0)];
  const inBars = bars.map(inside);
  // The last arrow has the least room on its right, so it chooses first.
  const told = notes.toReversed().flatMap(ofNote).reverse();
  const { label, isBroken, isUnproven } = ending;
  const tone = isBroken ? 'broken' : isUnproven ? 'strong' : 'held';
  const verdict = { labels: label === null || harm ? [] : [label], hue: null, tone, isEnding: true } as const;
  const bottom = all.at(-1)!;
  return [
    ...names,
    ...inBars.flat(),
    ...told,
    ...(isBroken && ending.lane === storeLane
      ? harmed(verdict)
      : above(laneOf(ending.lane), x(ending.at), verdict, false)),
    ...bars.filter((_, at) => inBars[at]?.length === 0).flatMap(outside),
    ...pins.flatMap((at, index) =>
      place({ labels: [`${index + 1}`], hue: null, tone: 'chip', pointsTo: all[0]!.y }, [
        { x: x(at), y: bottom.y + bottom.height / 2 + 16, side: 0 },
      ]),
    ),
  ];
}

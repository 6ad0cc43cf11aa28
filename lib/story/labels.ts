// Places the labels of a story. A label goes inside its bar, or into the first row beside its lane that has room, so
// no two labels overlap. With a cursor the rows are limited, and the oldest labels give way.
import { type Moment, type Plot, type StorySpan, storeLane } from './run.ts';
import { barPadding, flightRoom } from './spread.ts';
import { minWidth, type StoryLabel } from './story.ts';
import { widthOf } from './text-width.ts';

type Wanted = Pick<StoryLabel, 'text' | 'x' | 'hue' | 'since' | 'isEnding'> & { readonly lane: string };
/** Row 0 is next to the lane. `row` is null inside a bar. `shift` is how far the label's middle is right of `x`. */
type Placed = Wanted & { readonly row: number | null; readonly shift: number };
type Box = { readonly lane: string; readonly row: number | null; readonly left: number; readonly right: number };

/** The rows beside a lane. The lanes of a cluster share those of the first, their `home`. */
export type LabelRows = { readonly home: string; readonly nameWidth: number; readonly maxRows: number };

const markRadius = 11;
const labelGap = 6;

export function placeLabels(
  { spans, happenings, ending, cursor }: Plot,
  x: (at: Moment) => number,
  hueOf: (who: string | null) => number | null,
  lanes: ReadonlyMap<string, LabelRows>,
): Placed[] {
  const around = (lane: string, row: number | null, middle: number, half: number): Box => {
    const left = Math.max(0, Math.min(minWidth - 2 * half, middle - half));
    return { lane, row, left, right: left + 2 * half };
  };
  const homes = [...lanes].filter(([lane, { home }]) => lane === home && lane !== storeLane);
  const taken: Box[] = [
    ...homes.map(([lane, { nameWidth }]) => ({ lane, row: 0, left: 0, right: nameWidth })),
    ...[...(ending.label === null ? [] : [ending]), ...happenings.filter(({ kind }) => kind === 'fault')].map(
      ({ lane, at }) => around(lane, null, x(at) * minWidth, at === ending.at ? markRadius : markRadius / 2),
    ),
  ];
  const hits = (box: Box, gap: number): Box[] =>
    taken.filter(
      ({ lane, row, left, right }) =>
        lane === box.lane && row === box.row && left < box.right + gap && box.left < right + gap,
    );

  const beside = (label: Wanted, row = 0): Placed[] => {
    const { home, maxRows, nameWidth } = lanes.get(label.lane) as LabelRows;
    if (row >= maxRows && !label.isEnding) return [];
    const at = label.x * minWidth;
    const half = widthOf(label.text, label.isEnding) / 2;
    // In limited rows a label moves aside, as long as it still touches its line.
    const aside = [-0.5, 0.5, -1, 1].map((share) => share * (half - 2));
    const afterName = label.isEnding && at < nameWidth + labelGap ? [nameWidth + labelGap + 1 + half - at] : [];
    const shift = [0, ...(cursor ? [...aside, ...afterName] : [])].find(
      (one) => hits(around(home, row, at + one, half), labelGap).length === 0,
    );
    if (shift === undefined) return beside(label, row + 1);
    taken.push(around(home, row, at + shift, half));
    return [{ ...label, row, shift }];
  };

  /** A label that does not fit into its bar has no row yet. */
  const inBar = ({ lane, from, to, labels, who, kind }: StorySpan): (Placed | Wanted)[] => {
    const shortest = labels.at(-1);
    if (shortest === undefined) return [];
    let left = x(from) * minWidth;
    let right = x(to) * minWidth;
    // The longest stretch that marks and other labels leave free.
    for (const other of hits({ lane, row: null, left, right }, 0)) {
      if (other.left - left > right - other.right) right = Math.min(right, other.left);
      else left = Math.max(left, other.right);
    }
    const text = labels.find((one) => widthOf(one) + (one.length > 2 ? barPadding : 2) <= right - left);
    const label = { lane, text: text ?? shortest, since: x(from), isEnding: false };
    if (text === undefined) {
      if (cursor && (kind === 'held' || kind === 'waiting')) return [];
      return [{ ...label, x: (x(from) + x(to)) / 2, hue: kind === 'held' ? hueOf(who) : null }];
    }
    const middle = (left + right) / 2;
    taken.push(around(lane, null, middle, widthOf(text) / 2));
    const share = Math.round((1000 * middle) / minWidth) / 1000;
    return [{ ...label, x: share, since: share, hue: null, row: null, shift: 0 }];
  };

  const at = (lane: string, moment: Moment) => ({ lane, x: x(moment), since: x(moment) });
  const marks = happenings.flatMap(({ label, who, lane, at: moment }): Wanted[] =>
    label === null ? [] : [{ ...at(lane, moment), text: label, hue: hueOf(who), isEnding: false }],
  );
  // The last move and its verdict come first, so that nothing gets between them.
  const hasRoom = (lanes.get(ending.lane)?.maxRows ?? 0) > 1 && ending.label !== null;
  const move = marks.find((mark) => hasRoom && mark.lane === ending.lane && mark.x === x(ending.at));
  const judged = move ? beside(move) : [];
  const verdict = { ...at(ending.lane, ending.at), text: ending.label ?? '', hue: null, isEnding: true };
  const firstRow = Math.min((judged[0]?.row ?? -1) + 1, (lanes.get(ending.lane)?.maxRows ?? 1) - 1);
  const ended = ending.label === null ? [] : beside(verdict, firstRow);
  if (cursor && cursor.flights.length > 0) {
    const left = x(cursor.at) * minWidth + labelGap + 3;
    taken.push(...homes.slice(1).map(([lane]) => ({ lane, row: 0, left, right: left + flightRoom })));
  }
  const ofBars = spans.flatMap(inBar);
  const rest = [...ofBars.filter((one) => !('row' in one)), ...marks.filter((mark) => mark !== move)];
  return [
    ...judged,
    ...ended,
    ...ofBars.filter((one): one is Placed => 'row' in one),
    ...(cursor ? rest.toSorted((a, b) => b.x - a.x) : rest).flatMap((one) => beside(one)),
  ];
}

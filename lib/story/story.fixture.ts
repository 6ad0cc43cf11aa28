// What is wrong with the layout of a story, by the estimated widths of its labels. A browser test measures real ones.
import { type Bar, fontPx, minWidth, type Story, type StoryLabel, type StoryLane } from './story.ts';
import { widthOf } from './text-width.ts';

type Text = Pick<StoryLabel, 'text' | 'x' | 'y' | 'width' | 'shift'>;

const signWidth = 22;

function edgesOf({ x, width, shift }: Text, across: number): readonly [number, number] {
  const left = Math.max(0, Math.min(across - width * fontPx, x * across + (shift - width / 2) * fontPx));
  return [left, left + width * fontPx];
}

function nameOf({ name, y }: StoryLane): Text {
  return { text: name, x: 0, y, width: (widthOf(name) + signWidth) / fontPx, shift: 0 };
}

export function layoutFaults(story: Story, leastWidth: number = minWidth): string[] {
  const { lanes, labels, bars, arrows, flights, faults, states, ending, now, height } = story;
  const texts = [...lanes.filter(({ name }) => name !== '').map(nameOf), ...labels];
  const points = [...[...arrows, ...flights].flatMap(({ from, to }) => [from, to]), ...faults];
  const shares = [
    ...[...bars, ...states].flatMap(({ from, to }) => [from, to]),
    ...[...points, ...labels, ending].map(({ x }) => x),
  ];
  const overlaps = [leastWidth, 2 * leastWidth].flatMap((across) =>
    texts.flatMap((one, at) =>
      texts.slice(0, at).flatMap((other) => {
        const [left, right] = edgesOf(one, across);
        const [otherLeft, otherRight] = edgesOf(other, across);
        const isApart = Math.abs(one.y - other.y) >= fontPx || right <= otherLeft + 1 || otherRight <= left + 1;
        return isApart ? [] : [`“${one.text}” overlaps “${other.text}” at ${across} px`];
      }),
    ),
  );
  return [
    ...overlaps,
    ...[...shares, now].filter((x) => !(x >= 0 && x <= 1)).map((x) => `a place at ${x}`),
    ...points.filter(({ y }) => !(y > 0 && y < height)).map(({ y }) => `a place at the height ${y}`),
    ...bars.filter(({ from, to }) => from > to).map(({ kind }) => `a ${kind} bar ends before it begins`),
    ...texts
      .filter(({ text }) => /undefined|NaN|null|Infinity|\(store\)/.test(text))
      .map(({ text }) => `“${text}” is no text`),
    ...texts
      .filter(({ y, width }) => y <= 0 || y >= height || width * fontPx > minWidth + 1)
      .map(({ text }) => `“${text}” does not fit`),
  ];
}

const isOfBar = ({ x, y, pointsTo }: StoryLabel, bar: Bar): boolean =>
  (pointsTo ?? y) === bar.y && bar.from - 0.001 <= x && x <= bar.to + 0.001;

/** The marks of a whole still story that have no label. Only the thin bar of a client at work needs none. */
export function unlabelledIn({ lanes, bars, states, arrows, faults, labels }: Story): string[] {
  const isNamed = (x: number): boolean => labels.some((label) => label.x === x && label.tone !== 'muted');
  const hasLabel = (bar: Bar): boolean =>
    bar.kind === 'both' ? labels.some(({ tone }) => tone === 'broken') : labels.some((label) => isOfBar(label, bar));
  return [
    ...lanes
      .filter(({ name, y }) => !name && !labels.some((one) => one.x === 0 && Math.abs(one.y - y) < 8))
      .map(({ kind }) => `the ${kind}’s lane`),
    ...[...bars, ...states]
      .filter((bar) => bar.kind !== 'believed' && !hasLabel(bar))
      .map(({ kind }) => `a ${kind} bar`),
    ...arrows.filter(({ to }) => !isNamed(to.x)).map(({ kind }) => `a ${kind} arrow`),
    ...faults.filter(({ x }) => !isNamed(x)).map(() => 'a fault'),
  ];
}

export const isRed = ({ bars, states }: Story): boolean =>
  [...bars, ...states].some(({ kind }) => kind === 'harmed' || kind === 'both');

/** What the store holds at the end of what is drawn. */
export function lastStateOf({ states, labels }: Story): string | undefined {
  const state = states.at(-1);
  return (
    state &&
    labels.findLast((one) => one.since === state.from && one.hue === null && !one.isEnding && isOfBar(one, state))?.text
  );
}

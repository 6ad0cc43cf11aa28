// What is wrong with the layout of a story, by the estimated widths of its labels. A browser test measures real ones.
import { fontPx, minWidth, type Story, type StoryLabel, type StoryLane } from './story.ts';
import { widthOf } from './text-width.ts';

type Text = Pick<StoryLabel, 'text' | 'x' | 'y' | 'width' | 'shift'>;

const signWidth = 22;

function edgesOf({ x, width, shift }: Text, across: number): readonly [number, number] {
  const left = Math.max(0, Math.min(across - width * fontPx, x * across + (shift - width / 2) * fontPx));
  return [left, left + width * fontPx];
}

/** The store's name shares its whole lane with the state. */
function nameOf({ kind, name, nameY }: StoryLane): Text {
  return {
    text: name,
    x: 0,
    y: nameY,
    width: (kind === 'store' ? minWidth : widthOf(name) + signWidth) / fontPx,
    shift: 0,
  };
}

export function layoutFaults(story: Story, leastWidth: number = minWidth): string[] {
  const { lanes, labels, bars, arrows, faults, states, ending, cursor, height } = story;
  const texts = [...lanes.filter(({ name }) => name !== '').map(nameOf), ...labels];
  const points = [...[...arrows, ...(cursor?.flights ?? [])].flatMap(({ from, to }) => [from, to]), ...faults, ending];
  const shares = [...bars.flatMap(({ from, to }) => [from, to]), ...[...points, ...labels].map(({ x }) => x)];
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
  const storeName = lanes.find(({ kind }) => kind === 'store')?.name ?? '';
  const words = [...[...texts, ...states].map(({ text }) => text), ...(cursor?.words ?? [])];
  return [
    ...overlaps,
    ...[...shares, cursor?.x ?? 0].filter((x) => !(x >= 0 && x <= 1)).map((x) => `a place at ${x}`),
    ...points.filter(({ y }) => !(y > 0 && y < height)).map(({ y }) => `a place at the height ${y}`),
    ...bars.filter(({ from, to }) => from > to).map(({ kind }) => `a ${kind} bar ends before it begins`),
    ...words.filter((text) => /undefined|NaN|null|Infinity|\(store\)/.test(text)).map((text) => `“${text}” is no text`),
    ...[
      ...texts.filter(({ y, width }) => y <= 0 || y >= height || width * fontPx > minWidth + 1),
      ...states.filter(({ text }) => signWidth + widthOf(storeName) + widthOf(text, true) + 18 > minWidth),
    ].map(({ text }) => `“${text}” does not fit`),
  ];
}

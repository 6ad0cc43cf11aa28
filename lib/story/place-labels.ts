// Places the labels of any picture. Earlier wishes choose first, and one that finds no free spot is reported.
import { fontPx, type StoryLabel } from './story.ts';
import { widthOf } from './text-width.ts';

export type Spot = {
  readonly x: number;
  readonly y: number;
  /** 1 for a label to the right of `x`, and -1 to the left. */
  readonly side: -1 | 0 | 1;
  /** The most that it may take, as a share. */
  readonly room?: number;
  /** In pixels, further to the right. */
  readonly nudge?: number;
};
/** `labels` has the best wording first, and `spots` the best place. */
export type Wish = Pick<StoryLabel, 'hue' | 'tone'> &
  Partial<Pick<StoryLabel, 'pointsTo' | 'since' | 'isEnding'>> & {
    readonly labels: readonly string[];
    readonly spots: readonly Spot[];
  };

/** In pixels: a stretch of a row that no label may cover. It moves with the share `x` as the picture widens. */
export type TakenBox = { readonly left: number; readonly right: number; readonly y: number; readonly x?: number };

const margin = 4;
export const rowHeight = 15;

const inEm = (px: number): number => Math.round((100 * px) / fontPx) / 100;

/** `across` is the picture's width. The label's own box is added to `taken`. */
export function placeLabel(across: number, wish: Wish, taken: TakenBox[]): StoryLabel | undefined {
  const { labels, spots, hue, tone, pointsTo = null, since = 0, isEnding = false } = wish;
  for (const text of labels) {
    const width =
      widthOf(text, tone !== undefined && tone !== 'muted' && tone !== 'backed') + (tone === 'chip' ? 2 * margin : 0);
    for (const { x, y, side, room = 1, nudge = 0 } of spots) {
      if (width + margin > room * across) continue;
      const shift = side * (width / 2 + margin) + nudge;
      const left = Math.max(0, Math.min(across - width, x * across + shift - width / 2));
      const right = left + width + margin;
      const covers = (box: TakenBox): boolean => left < box.right && box.left < right;
      // Two labels that stand in the other order than their places would meet in a wider picture.
      const crosses = (box: TakenBox): boolean => ((box.x ?? x) - x) * (box.left - left) < 0;
      if (taken.some((box) => Math.abs(box.y - y) < rowHeight && (covers(box) || crosses(box)))) continue;
      taken.push({ left, right, y, x });
      return {
        text,
        hue,
        tone,
        x,
        y,
        width: inEm(width),
        shift: inEm(shift),
        pointsTo,
        since,
        isEnding,
      };
    }
  }
  return undefined;
}

/** No label covers one of `tips`. Once all have chosen, a wish without a place tries what `otherwise` makes of it. */
export function placeLabels(
  across: number,
  wishes: readonly Wish[],
  tips: readonly Pick<Spot, 'x' | 'y'>[] = [],
  otherwise: (wish: Wish) => Wish = (wish) => wish,
): { readonly labels: StoryLabel[]; readonly lost: Wish[] } {
  const taken = tips.map(({ x, y }) => ({ left: x * across - 1, right: x * across + margin, y }));
  const first = wishes.map((wish) => placeLabel(across, wish, taken));
  const all = wishes.map((wish, at) => first[at] ?? placeLabel(across, otherwise(wish), taken));
  return {
    labels: all.filter((label) => label !== undefined),
    lost: wishes.filter(({ labels }, at) => labels.length > 0 && !all[at]),
  };
}

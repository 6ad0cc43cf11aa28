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

type Placed = { readonly labels: StoryLabel[]; readonly lost: Wish[] };

/** How often the labels are placed anew, because one has found no place. */
const maxRetries = 4;

/**
 * No label covers one of `tips`. Once all have chosen, a wish without a place tries what `otherwise` makes of it. If
 * that fails too, all are placed anew, and it chooses first.
 */
export function placeLabels(
  across: number,
  wishes: readonly Wish[],
  tips: readonly Pick<Spot, 'x' | 'y'>[] = [],
  otherwise: (wish: Wish) => Wish = (wish) => wish,
): Placed {
  function placeAfter(favoured: readonly Wish[]): Placed {
    // A label's box ends with its margin, so this leaves half of it on either side of a tip.
    const taken = tips.map(({ x, y }) => ({ left: x * across + margin / 2, right: x * across + margin / 2, y }));
    const placed = new Map<Wish, StoryLabel | undefined>();
    const place = (wish: Wish, as: (wish: Wish) => Wish = (one) => one): void => {
      if (!placed.get(wish) && wish.labels.length > 0) placed.set(wish, placeLabel(across, as(wish), taken));
    };
    // A refusal stays at its mark, since it reads wrongly at any other.
    if (favoured.length > 0) for (const wish of wishes) if (wish.tone === 'held') place(wish);
    for (const wish of favoured) {
      place(wish, otherwise);
      place(wish);
    }
    for (const wish of wishes) place(wish);
    for (const wish of wishes) place(wish, otherwise);
    return {
      labels: wishes.flatMap((wish) => placed.get(wish) ?? []),
      lost: wishes.filter((wish) => placed.has(wish) && !placed.get(wish)),
    };
  }
  let best = placeAfter([]);
  let favoured = best.lost;
  for (let retry = 0; retry < maxRetries && best.lost.length > 0; retry++) {
    const next = placeAfter(favoured);
    // An important label never gives way to a lesser one.
    if (next.lost.every((wish) => best.lost.includes(wish)) && next.lost.length < best.lost.length) best = next;
    favoured = [...new Set([...next.lost, ...favoured])];
  }
  return best;
}

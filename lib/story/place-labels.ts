// Gives labels their places. Earlier wishes choose first, and one that finds no free spot is left out.
import { fontPx, type StoryLabel } from './story.ts';
import { widthOf } from './text-width.ts';

/** `side` is 1 for a label to the right of `x`, and -1 to the left. `room` is the most that it may take, as a share. */
export type Spot = { readonly x: number; readonly y: number; readonly side: -1 | 0 | 1; readonly room?: number };
export type Wish = Pick<StoryLabel, 'hue' | 'tone'> & {
  readonly labels: readonly string[];
  readonly spots: readonly Spot[];
};

const margin = 4;
export const rowHeight = 15;

/** `across` is the picture's width. No label covers one of `tips`. */
export function placeLabels(
  across: number,
  wishes: readonly Wish[],
  tips: readonly Pick<Spot, 'x' | 'y'>[] = [],
): StoryLabel[] {
  const boxes = tips.map(({ x, y }) => ({ left: x * across - 1, right: x * across + margin, y }));
  return wishes.flatMap(({ labels, spots, hue, tone }): StoryLabel | [] => {
    for (const text of labels) {
      const width = widthOf(text, tone !== undefined && tone !== 'muted') + (tone === 'chip' ? 2 * margin : 0);
      for (const { x, y, side, room = 1 } of spots) {
        const shift = side * (width / 2 + margin);
        const left = Math.max(0, Math.min(across - width, x * across + shift - width / 2));
        const right = left + width + margin;
        const isTaken = boxes.some((box) => Math.abs(box.y - y) < rowHeight && left < box.right && box.left < right);
        if (isTaken || width + margin > room * across) continue;
        boxes.push({ left, right, y });
        const size = { width: width / fontPx, shift: shift / fontPx };
        return { text, hue, tone, x, y, ...size, pointsTo: null, since: 0, isEnding: false };
      }
    }
    return [];
  });
}

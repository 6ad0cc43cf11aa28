// A text that depends on the reader's level. globals.css picks it before the first paint, so nothing moves on
// hydration.
import { type Depth, depths } from '#lib/cards/card.ts';

export function AtLevel({ text }: { text: (depth: Depth) => string }) {
  return depths.map((depth) => (
    <span key={depth} data-only-at={depth}>
      {text(depth)}
    </span>
  ));
}

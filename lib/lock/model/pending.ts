// Pending things: messages, timers and program lines.
import type { NodeId, Pending } from '../types/index.ts';

export function isMessage(
  pending: Pending,
): pending is Pending & { readonly input: { readonly kind: 'message'; readonly from: NodeId } } {
  return pending.input.kind === 'message';
}

/** The label of the move that takes a pending thing, before it is made unique. */
export function labelOf({ to, name, input }: Pending): string {
  switch (input.kind) {
    case 'message':
      return `deliver ${input.from}→${to}: ${name}`;
    case 'timer':
      return `timer ${to}: ${name}`;
    default:
      return `${to}: ${name}`;
  }
}

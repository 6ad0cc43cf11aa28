import { type Move, nameInWords } from '#lib/lock/index.ts';

/** The text of a button for a move. The engine's own label is more exact, but harder to read. */
export function moveWords(move: Move): string {
  const delivery = /^deliver (.+?)→(.+?): (.+)$/.exec(move.label);
  if (delivery) return `Deliver “${nameInWords(delivery[3]!)}” from ${delivery[1]} to ${delivery[2]}`;
  const timer = /^timer (.+?): (.+)$/.exec(move.label);
  if (timer) return `Let ${timer[1]}’s timer fire: ${nameInWords(timer[2]!)}`;
  const line = /^(.+?): (.+)$/.exec(move.label);
  if (line) return `Let ${line[1]} run: ${line[2]}`;
  return move.label.charAt(0).toUpperCase() + move.label.slice(1);
}

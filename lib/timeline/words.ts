// Texts for the picture and the buttons around it. The engine has the texts for runs and verdicts
// (lib/lock/report/narration.ts, words.ts).
import { type Move, nameInWords } from '#lib/lock/index.ts';

/**
 * A short message name for an arrow, without the key, the unique value and the token, which the picture shows
 * elsewhere. 'SET lock A1 NX PX 30' becomes 'SET NX PX 30', and '/lock/A1-0000000001' becomes 'A1-1'.
 */
export function shortName(name: string, keys: readonly string[]): string {
  const bare = nameInWords(name)
    .replace(/ ?\(token \d+\)/, '')
    .replace(/\/lock\/(?=\w)/g, '')
    .replace(/-0{5,}(?=\d)/g, '-');
  const isCommand = /^[A-Z]{2,}\b/.test(bare);
  if (!isCommand) return bare;
  const kept = bare
    .split(' ')
    .filter((part, at) => at === 0 || !(keys.includes(part) || /^[A-Za-z]\w*\d+(\.\d+)?$/.test(part)));
  while (kept.at(-1) === 'IFEQ') kept.pop();
  return kept.join(' ');
}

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

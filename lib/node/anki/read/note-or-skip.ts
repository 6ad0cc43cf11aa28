// Decides whether a row of a file can be a card.
import { type Losses, leaveOut } from '#lib/cards/import.ts';
import { maxJoinedNote } from '#lib/cards/note.ts';
import { cardGaps, maxGapsOf, maxSide } from '#lib/cards/own-card.ts';
import { allow } from '#lib/node/reading/cpu-budget.ts';
import { Skip, tooLong } from '#lib/node/reading/refusal.ts';
import type { FileNote } from './file-note.ts';
import { maxHtml } from './template.ts';
import { countUnshown } from './unshown.ts';

function check({ front, back, guid, notes = {} }: FileNote): void {
  if (Object.values(notes).some((note) => note.length > maxJoinedNote)) throw new Skip(tooLong);
  if (Math.max(front.length, back.length) > maxSide || guid.length > 500) throw new Skip(tooLong);
  if (!front) throw new Skip('No question');
  const gaps = cardGaps(front);
  if (!back && gaps[0] === 0) throw new Skip('No answer');
  if (gaps.length > maxGapsOf({ front, back })) throw new Skip('Too many gaps');
}

/** A row of the file: its name in the report, and how many characters and cards it has. */
type Origin = { readonly name: string; readonly length: number; readonly cards?: number };

/** The note that `read` makes, or nothing if it cannot be a card. The reason then goes to `losses`. */
export function noteOrSkip(
  losses: Losses,
  { name, length, cards = 1 }: Origin,
  read: () => FileNote,
): readonly FileNote[] {
  try {
    const note = read();
    check(note);
    allow('card');
    for (const side of [note.front, note.back]) countUnshown(side, losses.omitted);
    return [note];
  } catch (error) {
    if (!(error instanceof Skip)) throw error;
    allow('skippedCard');
    for (let card = 0; card < cards; card += 1) leaveOut(losses.skipped, error.message, name);
    return [];
  } finally {
    // A card has cost its time before it turns out to be too long.
    allow('cardCharacter', Math.min(length, maxHtml));
  }
}

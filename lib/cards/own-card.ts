// The text of a learner's own card, and its limits. The editor, the server and the import check the same ones.
import { gapsIn, plainQuestion, withGap } from './gaps.ts';

export const maxOwnCards = 20_000;
/** In characters. */
export const maxSide = 50_000;
export const maxTag = 200;
export const maxTags = 50;
const maxGaps = 100;
/** Of all the cards of one text. */
const maxCharacters = 2_000_000;

export type OwnText = { readonly front: string; readonly back: string; readonly tags: readonly string[] };

/** The `gap` of each card that a text makes: `[0]` without gaps. */
export function cardGaps(front: string): readonly number[] {
  const gaps = gapsIn(front);
  return gaps.length > 0 ? gaps : [0];
}

/** Each gap stores the whole text again, so a very long text can have fewer. */
export const maxGapsOf = ({ front, back }: Omit<OwnText, 'tags'>): number =>
  Math.min(maxGaps, Math.floor(maxCharacters / (front.length + back.length)));

/** How an import's report names a text. */
export const nameOf = ({ front }: Pick<OwnText, 'front'>): string =>
  plainQuestion({ question: front, own: { gap: 0 } });

export const tagsIn = (typed: string): string[] => [...new Set(typed.split(/[\s,]+/).filter(Boolean))];

const hidesNothing = (front: string, gap: number): boolean =>
  withGap(front, gap, (text) => text.trim()) === withGap(front, gap, () => '');

/** Why a typed card cannot be saved, or null. */
export function problemWith({ front, back, tags }: OwnText): string | null {
  if (Math.max(front.length, back.length) > maxSide) {
    return `Shorten the ${front.length > maxSide ? 'question' : 'answer'} to ${maxSide.toLocaleString('en')} characters.`;
  }
  if (!front.trim()) return 'Write a question.';
  const gaps = gapsIn(front);
  if (gaps.length === 0 && !back.trim()) return 'Write an answer, or make a gap.';
  if (gaps.length > maxGapsOf({ front, back })) return `Use at most ${maxGapsOf({ front, back })} gaps.`;
  const empty = gaps.find((gap) => hidesNothing(front, gap));
  if (empty) return `Gap ${empty} is empty. Fill it or remove it.`;
  if (tags.length > maxTags) return `Use at most ${maxTags} tags.`;
  return tags.some((tag) => tag.length > maxTag) ? `Shorten each tag to ${maxTag} characters.` : null;
}

/** A text as the editor opens and saves it. */
export type EditedText = OwnText & {
  readonly guid: string;
  readonly lesson: string | null;
  /** When the text that the editor opened was stored; null for a new one. */
  readonly changedAt: number | null;
};

export type TextResult =
  /** The ids of its cards, in the order of their gaps. `beside` is the card that keeps a competing edit. */
  { readonly kind: 'saved'; readonly ids: readonly string[]; readonly beside?: string } | { readonly kind: 'full' };

export const deckIsFull = `You can have ${maxOwnCards.toLocaleString('en')} cards of your own. Delete some first.`;

type GapChanges = {
  readonly added: readonly number[];
  readonly removed: readonly number[];
  /** A card that gets its first gap, or loses its last, stays the same card. */
  readonly renamed: { readonly from: number; readonly to: number } | null;
};

export function gapChanges(before: readonly number[], after: readonly number[]): GapChanges {
  const added = after.filter((gap) => !before.includes(gap));
  const removed = before.filter((gap) => !after.includes(gap));
  const from = removed[0];
  const to = added[0];
  if (from === undefined || to === undefined || (from > 0 && to > 0)) return { added, removed, renamed: null };
  return { added: added.slice(1), removed: removed.slice(1), renamed: { from, to } };
}

/** Text of the course, which is plain but for `code`, as Markdown. A blank, ____, needs no escapes. */
export function asMarkdown(text: string): string {
  return text.replace(/`[^`]*`| _{4}|[\\*_[<~]/g, (found) => (found.length > 1 ? found : `\\${found}`));
}

// Sentences that several screens of the interview share.
import { maxAnswer } from '../rubric.ts';
import { isScored, type Score } from './score.ts';

export const refusals = {
  'too-little': 'Say what you would build, and why.',
  'bad-input': 'Not saved: the server could not read this. Reload the page and try again.',
  'no-such-attempt': 'Not saved: you are no longer signed in as the owner of this answer.',
  stale: 'You continued this answer in another window. This is where you are now.',
  waiting: 'Not saved yet: the server did not answer. Your reply is kept, and sent when it does.',
  offline: 'Not saved: the server did not answer. Your text is still here, so try again.',
} as const;

/** Why a text is not worth sending; null if it is. */
export function refusalOf(text: string): string | null {
  const { length } = text.trim();
  if (length === 0) return refusals['too-little'];
  const [has, most] = [length, maxAnswer].map((count) => count.toLocaleString('en'));
  return length > maxAnswer ? `Too long: ${has} characters. Shorten it to ${most}.` : null;
}

const numbers = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
const plural = (count: number, noun: string): string => (count === 1 ? noun : `${noun}s`);
const inWords = (count: number, noun: string): string => `${numbers[count] ?? count} ${plural(count, noun)}`;

/** "Two points, one mistake". The grader can miss a mistake, so this never says that there is none. */
export function headingOf({ ticked, mistakes }: Score): string {
  const words = `${inWords(ticked.length, 'point')}${mistakes ? `, ${inWords(mistakes, 'mistake')}` : ''}`;
  return words.replace(/^./, (letter) => letter.toUpperCase());
}

/** "2 of 6 points, 1 mistake". */
export function describeScore(score: Score, points: number): string {
  const { ticked, mistakes } = score;
  if (!isScored(score)) return 'not checked yet';
  return `${ticked.length} of ${points} points${mistakes ? `, ${mistakes} ${plural(mistakes, 'mistake')}` : ''}`;
}

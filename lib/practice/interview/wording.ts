// Sentences that several screens of the interview share.
import { type Level, maxAnswer } from '../rubric.ts';

export const refusals = {
  'too-little': 'Say what you would build, and why.',
  'bad-input': 'Not saved: the server could not read this. Reload the page and try again.',
  'no-such-attempt': 'Not saved: you are no longer signed in as the owner of this answer.',
  offline: 'Not saved yet: the server did not answer. Your text is still here, and this page keeps trying.',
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
export const numberInWords = (count: number): string => numbers[count] ?? String(count);
export const inWords = (count: number, noun: string): string => `${numberInWords(count)} ${plural(count, noun)}`;

export const levelNames = { mid: 'Mid-level', senior: 'Senior', staff: 'Staff' } as const;

const candidates = { mid: 'a mid-level engineer', senior: 'a senior', staff: 'a staff engineer' } as const;

/** "All five points for a senior". */
export function pointsHeading(count: number, level: Level): string {
  const all = count === 2 ? 'Both points' : `All ${inWords(count, 'point')}`;
  return `${count > 1 ? all : describeShare(count, count)} for ${candidates[level]}`;
}

export const counted = (count: number, noun: string): string | false => count > 0 && `${count} ${plural(count, noun)}`;
export const describeShare = (own: number, all: number): string =>
  all === 0 ? 'No point counts yet' : `${own} of ${all} ${plural(all, 'point')}`;

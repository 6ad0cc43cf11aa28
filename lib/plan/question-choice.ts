// Which practice question is answered aloud on an evening. New ones follow the order of the path. An answered one
// returns after some days, sooner if the answer was weak.
import { daysBetween } from '#lib/day.ts';
import type { PracticeQuestion, Said, Strength, Weakness } from './types.ts';

/** An answer with a smaller share of its points is repeated before new questions, if those still fit. */
const weakShare = 0.5;
const strongShare = 0.8;
const daysUntilAgain = { weak: 3, fair: 5, strong: 8 };
/** The share of points that a planned answer is assumed to reach. */
const plannedShare = 0.7;

export function weaknessOf({ share, hasMistake }: Strength): Weakness | null {
  if (hasMistake) return 'mistake';
  return share < weakShare ? 'few-points' : null;
}

/** Whether the plan must find time for a first answer to this question. */
export const needsFirstAnswer = ({ said, extra }: PracticeQuestion): boolean => said === null && !extra;

function pauseAfter(said: Said): number {
  // An answer that stays weak waits longer each time. Otherwise three hard questions would take every evening.
  if (weaknessOf(said)) return Math.min(daysUntilAgain.weak * (said.weakDays ?? 1), daysUntilAgain.strong);
  return said.share < strongShare ? daysUntilAgain.fair : daysUntilAgain.strong;
}

const isDue = (said: Said, date: string): boolean => daysBetween(said.on, date) >= pauseAfter(said);

export const isWeakAndDue = ({ said }: PracticeQuestion, date: string): boolean =>
  said !== null && weaknessOf(said) !== null && isDue(said, date);

type Asking = {
  readonly date: string;
  readonly count: number;
  /** Questions of `unsaid` that must be asked on this evening, because later evenings have no room for them. */
  readonly minUnsaid: number;
  /** First answers, in this order. */
  readonly unsaid: readonly PracticeQuestion[];
};

/** Up to `count` questions, in the order in which they are asked. */
export function questionsToAsk(questions: readonly PracticeQuestion[], { date, count, minUnsaid, unsaid }: Asking) {
  const again = questions
    .flatMap((question) => (question.said ? [{ question, ...question.said }] : []))
    .filter((said) => isDue(said, date))
    .sort((one, two) => one.share - two.share || daysBetween(two.on, one.on));
  // The one that has waited longest comes first, so that a mistake in a full answer gets its turn too.
  const weak = again
    .filter(weaknessOf)
    .sort((one, two) => daysBetween(two.on, one.on) + pauseAfter(one) - pauseAfter(two))
    .slice(0, Math.max(0, count - minUnsaid));
  const extra = questions.filter((question) => question.extra && question.said === null);
  const inOrder = [
    ...weak.map(({ question }) => question),
    ...unsaid,
    ...extra,
    ...again.map(({ question }) => question),
  ];
  return [...new Set(inOrder)].slice(0, count);
}

/** The questions after these are answered. */
export function afterAnswers(
  questions: readonly PracticeQuestion[],
  answered: readonly PracticeQuestion[],
  date: string,
): readonly PracticeQuestion[] {
  if (answered.length === 0) return questions;
  return questions.map((question) =>
    answered.some(({ id }) => id === question.id)
      ? { ...question, said: { on: date, share: Math.max(question.said?.share ?? 0, plannedShare) } }
      : question,
  );
}

/** Days since the last answer to any question; null before the first. */
export function daysSinceAnswer(questions: readonly PracticeQuestion[], date: string): number | null {
  const days = questions.flatMap(({ said }) => (said ? [daysBetween(said.on, date)] : []));
  return days.length > 0 ? Math.min(...days) : null;
}

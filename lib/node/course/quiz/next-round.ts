// Chooses the questions of a learner's next round: earlier mistakes, then what they have studied, and when rounds have
// asked all of that, the next chapters of the course. A newcomer gets the essentials first, and
// every chapter begins with its preferred questions.
import { essentialQuestions } from '#content/essential-questions.ts';
import { mainLessons } from '#content/path.ts';
import { counts, type RoundAddress, usualRound } from '#lib/quiz/address.ts';
import { upTo } from '#lib/quiz/mix.ts';
import { type QuizQuestion, questionById } from './bank.ts';
import { filledWith, mixWithPairs } from './pairs.ts';
import { isPreferred } from './preferred.ts';
import { questionsOf } from './round.ts';

/** Only an answer in a round has a sureness, even if it is not stated. */
type Answer = { readonly correct: boolean; readonly sureness: number | null; readonly at: number };

export type QuizLearner = {
  /** The slugs of the lessons that they have read or drilled. */
  readonly studied: readonly string[];
  /** They have read nothing, and drilled only essential cards. */
  readonly isNewcomer: boolean;
  /** By question, oldest first. */
  readonly answers: ReadonlyMap<string, readonly Answer[]>;
  /** The answered questions whose card is an open mistake. */
  readonly open: ReadonlySet<string>;
  readonly now: number;
  readonly dayStart: number;
};

type Questions = readonly QuizQuestion[];
type Wanted = Pick<RoundAddress, 'count' | 'depth' | 'of'> & { readonly seed: number };

/** An answer that is older than this belongs to an earlier sitting. */
const sittingMs = 3_600_000;
/** The rest of a round is kept for new questions, so that a learner with many mistakes still moves on. */
const maxMistakeShare = 0.7;

/** The questions of as many chapters, in the course's order, as it takes to have `enough`. */
function ofNextChapters(questions: Questions, enough: number): Questions {
  const taken: QuizQuestion[] = [];
  for (const slug of mainLessons) {
    if (taken.length < enough) taken.push(...questions.filter(({ lesson }) => lesson === slug));
  }
  return taken;
}

/** A round of the usual length on one chapter leaves half of its questions for a second round. */
function lengthOf({ count, of }: Wanted, available: number): number {
  const isOneChapter = of !== 'all' && of?.length === 1 && mainLessons.includes(of[0]!);
  return isOneChapter && count === usualRound.count ? Math.min(count, Math.floor(available / 2)) : count;
}

/** The ids of the questions, in the order in which they are asked. Never a history or a drill. */
export function nextRoundOf(wanted: Wanted, learner: QuizLearner): readonly string[] {
  const { seed, depth, of } = wanted;
  const answersTo = ({ id }: QuizQuestion): readonly Answer[] => learner.answers.get(id) ?? [];
  const askedAt = (one: QuizQuestion): number => answersTo(one).at(-1)?.at ?? 0;
  const oldestFirst = (some: Questions): Questions => some.toSorted((one, two) => askedAt(one) - askedAt(two));
  const isUnanswered = (one: QuizQuestion): boolean => answersTo(one).length === 0;
  const comesFirst = (one: QuizQuestion): boolean => isUnanswered(one) && isPreferred(one.quiz);
  const isNewToRounds = (one: QuizQuestion): boolean => answersTo(one).every(({ sureness }) => sureness === null);
  const wasLeftWrong = (one: QuizQuestion): boolean =>
    answersTo(one).at(-1)?.correct === false && askedAt(one) < learner.now - sittingMs;
  // A right retry on the day of the miss closes nothing, so that question returns too.
  const isMistake = (one: QuizQuestion): boolean =>
    learner.open.has(one.id) &&
    answersTo(one).some(({ correct }) => !correct) &&
    (askedAt(one) < learner.dayStart || wasLeftWrong(one));

  const own = upTo(questionsOf(of ?? learner.studied, 'questions'), depth);
  const count = lengthOf(wanted, own.length);
  const movesOn = of === null && (own.length < counts[0] || !own.some(isNewToRounds));
  const all = movesOn ? upTo(questionsOf([...learner.studied, ...mainLessons], 'questions'), depth) : own;
  const mistakes = oldestFirst(questionsOf(of ?? 'all', 'questions').filter(isMistake));
  const essentials = of === null && learner.isNewcomer ? essentialQuestions.map((id) => questionById(id)!) : [];
  const returning = filledWith([], mistakes, Math.ceil(count * maxMistakeShare));
  const opening = filledWith(returning, essentials.filter(isUnanswered), count);

  let chosen = opening;
  function take(some: Questions): void {
    const free = some.filter((one) => !chosen.includes(one));
    chosen = [...chosen, ...mixWithPairs(free, { seed, count: count - chosen.length })];
  }
  take([...own.filter(comesFirst), ...all.filter((one) => wasLeftWrong(one) && !isMistake(one))]);
  take(own.filter(isUnanswered));
  // Only the preferred ones, so that a round a day reaches the last chapter within two weeks. Twice as many as fit, so
  // that a round mixes chapters and two rounds differ.
  take(ofNextChapters(all.filter(comesFirst), 2 * count));
  take(all.filter(isUnanswered));
  take(mistakes);
  take(all.filter(isNewToRounds));
  // If only a pair is still new, it takes the last place and that of one other question, so that nothing repeats.
  const pair = all.find((one) => isNewToRounds(one) && !chosen.includes(one));
  const single = chosen.slice(opening.length).findLast(({ quiz }) => !quiz.pair);
  if (chosen.length < count && pair && single)
    chosen = filledWith(
      chosen.filter((one) => one !== single),
      [pair],
      count,
    );
  const rest = filledWith(chosen, oldestFirst(all), count).slice(opening.length);
  return [...opening, ...mixWithPairs(rest, { seed, count })].map(({ id }) => id);
}

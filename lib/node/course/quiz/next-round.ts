// Chooses the questions of a learner's next round: earlier mistakes, then what they have studied, and when rounds have
// asked all of that, the next chapters of the course. A newcomer gets the essentials first.
import { essentialQuestions, mainLessons } from '#content/path.ts';
import { counts, type RoundAddress } from '#lib/quiz/address.ts';
import { mix, upTo } from '#lib/quiz/mix.ts';
import { type QuizQuestion, questionById } from './bank.ts';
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

/** The ids of the questions, in the order in which they are asked. Never a history or a drill. */
export function nextRoundOf({ seed, count, depth, of }: Wanted, learner: QuizLearner): readonly string[] {
  const answersTo = ({ id }: QuizQuestion): readonly Answer[] => learner.answers.get(id) ?? [];
  const askedAt = (one: QuizQuestion): number => answersTo(one).at(-1)?.at ?? 0;
  const oldestFirst = (some: Questions): Questions => some.toSorted((one, two) => askedAt(one) - askedAt(two));
  const isUnanswered = (one: QuizQuestion): boolean => answersTo(one).length === 0;
  const isNewToRounds = (one: QuizQuestion): boolean => answersTo(one).every(({ sureness }) => sureness === null);
  const wasLeftWrong = (one: QuizQuestion): boolean =>
    answersTo(one).at(-1)?.correct === false && askedAt(one) < learner.now - sittingMs;
  // A right retry on the day of the miss closes nothing, so that question returns too.
  const isMistake = (one: QuizQuestion): boolean =>
    learner.open.has(one.id) &&
    answersTo(one).some(({ correct }) => !correct) &&
    (askedAt(one) < learner.dayStart || wasLeftWrong(one));

  const own = upTo(questionsOf(of ?? learner.studied, 'questions'), depth);
  const movesOn = of === null && (own.length < counts[0] || !own.some(isNewToRounds));
  const all = movesOn ? upTo(questionsOf([...learner.studied, ...mainLessons], 'questions'), depth) : own;
  const mistakes = oldestFirst(questionsOf(of ?? 'all', 'questions').filter(isMistake));
  const essentials = of === null && learner.isNewcomer ? essentialQuestions.map((id) => questionById(id)!) : [];
  const opening = [...mistakes.slice(0, Math.ceil(count * maxMistakeShare)), ...essentials.filter(isUnanswered)].slice(
    0,
    count,
  );

  const chosen = new Set(opening);
  const free = (some: Questions): Questions => some.filter((one) => !chosen.has(one));
  function take(some: Questions): void {
    for (const one of mix(free(some), { seed, count: count - chosen.size })) chosen.add(one);
  }
  take([...own.filter(isUnanswered), ...all.filter((one) => wasLeftWrong(one) && !isMistake(one))]);
  // Twice as many as fit, so that a round mixes chapters and two rounds differ.
  take(ofNextChapters(all.filter(isUnanswered), 2 * count));
  take(mistakes);
  take(all.filter(isNewToRounds));
  take(oldestFirst(free(all)).slice(0, count - chosen.size));
  return [...opening, ...mix([...chosen].slice(opening.length), { seed, count })].map(({ id }) => id);
}

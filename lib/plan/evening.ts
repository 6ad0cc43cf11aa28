// The lessons and answers of one evening: lessons first, with some answers between them; only answers once the lessons
// are read; fewer on the last evenings, which are mostly for cards.
import { capacity, firstAnswers, fitsBoth, lessonMinutes, minReading, type Pace } from './capacity.ts';
import { minutesOf } from './minutes.ts';
import { afterAnswers, daysSinceAnswer, isWeakAndDue, needsFirstAnswer, questionsToAsk } from './question-choice.ts';
import { type Reading, readFor } from './reading.ts';
import type { OpenLesson, PracticeQuestion } from './types.ts';

export type Path = {
  /** The lessons that will be read, in order. */
  readonly lessons: readonly OpenLesson[];
  /** All questions, with their last answers. */
  readonly questions: readonly PracticeQuestion[];
  /** Ids of the questions that will be answered for the first time. */
  readonly firstTime: ReadonlySet<string>;
  /**
   * Lessons and questions without time. Tomorrow they are considered again, and must not displace what is kept today.
   */
  readonly out: { readonly lessonMinutes: number; readonly questions: number };
};

type Evening = {
  readonly date: string;
  /** Evenings until the interview, this one included; Infinity without a date. */
  readonly left: number;
  /** Minutes that the deck can fill; the path gets the rest. */
  readonly cards: number;
  /** True for a beginner, who gets a lesson where there is time for only one thing. */
  readonly untaught?: boolean;
};

export type Taken = { readonly read: readonly Reading[]; readonly answers: readonly PracticeQuestion[] };

/** So many evenings before the interview belong mostly to cards, and lessons should be read by then. */
export const lastEvenings = 3;
/** Reading may fall behind an even pace by a little, so that an evening can end with a lesson. */
const slack = 0.85;

export function fillEvening(path: Path, pace: Pace, evening: Evening): { readonly taken: Taken; readonly after: Path } {
  const { date, left, untaught = false } = evening;
  const unsaid = firstTimes(path);
  const onlyReads = untaught && path.lessons.length > 0 && !fitsBoth(pace);
  const minUnsaid = onlyReads ? 0 : Math.max(0, unsaid.length - firstAnswersTomorrow(path, pace, left, 0));
  const wanted = onlyReads ? 0 : answersWanted(path, pace, evening);
  const count = Math.min(pace.answersAnEvening, Math.max(minUnsaid, wanted));
  const answers = affordable(
    path,
    pace,
    left,
    minUnsaid,
    questionsToAsk(path.questions, { date, count, minUnsaid, unsaid }),
  );
  const free = pace.minutes - minutesOf(answers);
  const forCards = Math.min(pace.forCards, evening.cards);
  const aim = free - forCards;
  const { read, left: lessons } = readFor(path.lessons, {
    aim: answers.length > 0 && aim < minReading ? 0 : aim,
    pace: answers.length > 0 && aim < minReading ? 0 : evenPace(path, left),
    minMinutes: minToRead(path, pace, left, answers),
    maxMinutes: free - forCards / 2,
  });
  const questions = afterAnswers(path.questions, answers, date);
  return { taken: { read, answers }, after: { ...path, lessons, questions } };
}

const firstTimes = ({ questions, firstTime }: Path) =>
  questions.filter(({ id, said }) => said === null && firstTime.has(id));

function answersWanted(path: Path, pace: Pace, { left, date }: Evening): number {
  if (pace.answer === 0) return 0;
  const free = pace.minutes - pace.forCards;
  if (path.lessons.length === 0) return left <= lastEvenings ? 1 : Math.max(1, Math.round((0.7 * free) / pace.answer));
  // Where there is time for one of them only, they take turns, however far the date is.
  const days = fitsBoth(pace)
    ? daysBetweenAnswers(path, pace, left, pace.answer)
    : Math.max(2, daysBetweenAnswers(path, pace, left, free));
  const since = daysSinceAnswer(path.questions, date);
  if (since !== null && since < Math.round(days)) {
    // A weak answer does not wait for the next turn, but short evenings still alternate with reading.
    const hasRoom = since >= (fitsBoth(pace) ? 1 : 2);
    return hasRoom && path.questions.some((question) => isWeakAndDue(question, date)) ? 1 : 0;
  }
  return Math.max(1, Math.min(Math.round(1 / days), Math.round((0.4 * free) / pace.answer)));
}

/** While there are lessons to read, answers are spread evenly over the evenings. */
function daysBetweenAnswers(path: Path, pace: Pace, left: number, cost: number): number {
  if (!Number.isFinite(left)) return cost > pace.answer ? 2 : 1;
  const affordable = Math.floor((capacity(pace, left) - lessonMinutes(path.lessons)) / cost);
  return left / Math.max(1, affordable, firstTimes(path).length);
}

function evenPace({ lessons }: Path, left: number): number {
  if (!Number.isFinite(left) || left <= lastEvenings) return 0;
  return (slack * lessonMinutes(lessons)) / (left - lastEvenings);
}

/** How many questions will be kept tomorrow, if this many are answered for the first time tonight. */
function firstAnswersTomorrow(path: Path, pace: Pace, left: number, answered: number): number {
  if (!Number.isFinite(left)) return Number.POSITIVE_INFINITY;
  const unsaid = firstTimes(path).length + path.out.questions - answered;
  return firstAnswers(pace, left - 1, lessonMinutes(path.lessons) + path.out.lessonMinutes, unsaid);
}

/** Minutes that must be read tonight so that the rest fits into the later evenings. */
function minToRead(path: Path, pace: Pace, left: number, answers: readonly PracticeQuestion[]): number {
  if (!Number.isFinite(left)) return 0;
  const tomorrow = firstAnswersTomorrow(path, pace, left, answers.filter(needsFirstAnswer).length);
  const all = lessonMinutes(path.lessons);
  return Math.max(0, Math.min(all, all + tomorrow * pace.answer - capacity(pace, left - 1)));
}

/** When lessons need the time, drop answers: repeated and extra ones first, then new ones that can wait. */
function affordable(path: Path, pace: Pace, left: number, minUnsaid: number, answers: readonly PracticeQuestion[]) {
  const chosen = [...answers];
  while (minToRead(path, pace, left, chosen) > pace.minutes - minutesOf(chosen)) {
    const again = chosen.findLastIndex((question) => !needsFirstAnswer(question));
    if (again >= 0) chosen.splice(again, 1);
    else if (chosen.length > minUnsaid) chosen.pop();
    else break;
  }
  return chosen;
}

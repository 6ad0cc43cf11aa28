// A round of mixed questions as a value: the answers, how sure the reader was, and the results. The page keeps it in
// session storage, so that a reload continues the round, and checks it on the way back like any other input.

import type { PictureRef } from '#lib/cards/answer-picture.ts';
import { type Calibrated, calibrationOf } from './calibration.ts';
import { fitsQuestion, isCorrect, isDontKnow, type Quiz, type QuizResponse } from './quiz.ts';
import { notStated, type Sureness } from './sureness.ts';
import type { TraceQuestion } from './trace-question.ts';

export type RoundQuestion = {
  readonly quiz: Quiz;
  readonly lesson: { readonly slug: string; readonly title: string };
  /** The paragraph that answers it. It may be in another lesson. */
  readonly paragraph: { readonly href: string; readonly title: string; readonly section?: string };
  readonly picture?: PictureRef | undefined;
  /** What the result says after a miss. */
  readonly remember: string;
  /** The run that this round shows, for a question of kind `trace`. */
  readonly history: TraceQuestion | null;
};

export type RoundAnswer = {
  /** Made by the page. The server ignores an id that it already has. */
  readonly id: string;
  readonly given: QuizResponse;
  readonly sureness: Sureness;
  readonly correct: boolean;
  /** Given after time had run out. */
  readonly late: boolean;
  readonly kept: boolean;
};

export type RoundState = {
  readonly answers: readonly RoundAnswer[];
  /** Shows the explanation of the last answer. */
  readonly explaining: boolean;
};

export const emptyRound: RoundState = { answers: [], explaining: false };

/** The verdict of the page. The server computes the same one (judge.ts). */
export function isRight({ quiz, history }: Pick<RoundQuestion, 'quiz' | 'history'>, given: QuizResponse): boolean {
  if (quiz.kind !== 'trace') return isCorrect(quiz, given);
  return history !== null && typeof given !== 'number' && given[1] === history.right;
}

/** The seed of a history or of a drill's numbers. Other questions are always the same, and have none. */
const seedIn = ({ quiz, history }: RoundQuestion): number | undefined => (history ?? quiz.sum)?.seed;

/** Index of the question on screen, or the number of questions once the round is over. */
export function questionIndexOf({ answers, explaining }: RoundState): number {
  return explaining ? answers.length - 1 : answers.length;
}

export type Missed = { readonly question: RoundQuestion; readonly answer: RoundAnswer };

/** The wrong answers, the most certain first, since those teach most. */
export function missedOf(questions: readonly RoundQuestion[], { answers }: RoundState): readonly Missed[] {
  return answers
    .flatMap((answer, at) => {
      const question = questions[at];
      return question && !answer.correct ? [{ question, answer }] : [];
    })
    .sort((one, two) => two.answer.sureness - one.answer.sureness);
}

type LessonResult = RoundQuestion['lesson'] & { readonly right: number; readonly asked: number };

/** The weakest first. */
export function byLesson(questions: readonly RoundQuestion[], { answers }: RoundState): readonly LessonResult[] {
  const results = new Map<string, LessonResult>();
  for (const [at, { lesson }] of questions.entries()) {
    const sofar = results.get(lesson.slug) ?? { ...lesson, right: 0, asked: 0 };
    const right = sofar.right + (answers[at]?.correct ? 1 : 0);
    results.set(lesson.slug, { ...sofar, right, asked: sofar.asked + 1 });
  }
  return [...results.values()].sort(
    (one, two) => one.right / one.asked - two.right / two.asked || two.asked - one.asked,
  );
}

function calibrationOfRound({ answers }: RoundState): readonly Calibrated[] {
  return calibrationOf(answers.map(({ sureness, correct }, at) => ({ key: `${at}`, sureness, correct, at })));
}

/** One sentence on how well the reader's certainty matched the results. Empty if they never stated it. */
export function certaintyWords(state: RoundState): string {
  if (state.answers.every(({ sureness }) => sureness === notStated)) return '';
  const [guess, , certain] = calibrationOfRound(state);
  const right = (row: Calibrated | undefined) => row?.came.filter(Boolean).length ?? 0;
  const times = (count: number) => (count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`);
  const sure = certain?.came.length ?? 0;
  if (sure > 0) {
    const wrong = sure - right(certain);
    if (sure === 1) return `You were certain once, and that answer was ${wrong === 0 ? 'right' : 'wrong'}.`;
    if (wrong === 0) return `You were certain ${times(sure)}, and right each time.`;
    return `You were certain ${times(sure)}, and wrong ${wrong === sure ? 'each time' : times(wrong)}.`;
  }
  const guessed = guess?.came.length ?? 0;
  if (guessed > 0 && right(guess) > guessed / 2) {
    return `You guessed ${times(guessed)} and were right ${times(right(guess))}. You know more than you think.`;
  }
  return 'You marked no answer as certain in this round.';
}

/** The text that goes into session storage. The `seed` tells apart two rounds that drew the same questions. */
export function toStore(questions: readonly RoundQuestion[], state: RoundState, seed?: number | null): string {
  return JSON.stringify({ asked: idOf(questions), seed, ...state });
}

/** Judges the stored answers again. An empty round if the text belongs to other questions or cannot be read. */
export function fromStore(questions: readonly RoundQuestion[], text: string | null, seed?: number | null): RoundState {
  try {
    const {
      asked,
      answers,
      explaining,
      seed: storedSeed = seed,
    } = JSON.parse(text ?? '') as { [key: string]: unknown };
    if (storedSeed !== seed) return emptyRound;
    if (asked !== idOf(questions) || !Array.isArray(answers) || answers.length > questions.length) return emptyRound;
    const read = answers.map((answer, at) => readAnswer(questions[at]!, answer));
    if (read.some((answer) => answer === null)) return emptyRound;
    return { answers: read as readonly RoundAnswer[], explaining: explaining === true && answers.length > 0 };
  } catch {
    return emptyRound;
  }
}

function readAnswer(question: RoundQuestion, answer: unknown): RoundAnswer | null {
  const { id, given, sureness, late, kept } = answer as { [key: string]: unknown };
  const isGiven = typeof given === 'number' || (Array.isArray(given) && given.every((one) => typeof one === 'number'));
  if (typeof id !== 'string' || !isGiven) return null;
  if (!isDontKnow(given as QuizResponse) && !fitsQuestion(question.quiz, given as QuizResponse)) return null;
  if (sureness !== notStated && sureness !== 1 && sureness !== 2 && sureness !== 3) return null;
  const correct = isRight(question, given as QuizResponse);
  return { id, given: given as QuizResponse, sureness, correct, late: late === true, kept: kept === true };
}

/** Identifies the questions: another version of the course may ask others at the same address. */
function idOf(questions: readonly RoundQuestion[]): string {
  return questions.map((one) => [one.quiz.id, seedIn(one) ?? []].flat().join(' ')).join();
}

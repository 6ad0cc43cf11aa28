// Judges an answer to any question, also on the server, which does not trust the verdict of the page. For a question
// about a generated run, it generates the run again from the seed.
import { scenarioById } from '#content/scenarios/index.ts';
import { makeMemo } from '#lib/memo.ts';
import { maxSeed } from '#lib/quiz/history.ts';
import { fitsQuestion, isCorrect, type Quiz, type QuizResponse } from '#lib/quiz/quiz.ts';
import { type TraceQuestion, traceQuestion } from '#lib/quiz/trace-question.ts';

const maxKept = 100;
/** The same question is usually shown and judged several times in a row. */
const kept = makeMemo<TraceQuestion | null>(maxKept);

/** Null if this question shows no run, or has none for this seed. */
export function traceQuestionOf({ demo, ask, property }: Quiz, seed: number): TraceQuestion | null {
  const scenario = demo === undefined ? undefined : scenarioById(demo);
  if (!scenario || !ask || !property || !Number.isInteger(seed) || seed < 0 || seed > maxSeed) return null;
  return kept(`${demo} ${ask} ${property} ${seed}`, () => traceQuestion(scenario, { ask, property }, seed));
}

/** Whether the answer is right; null if it does not fit the question. */
export function judge(quiz: Quiz, given: QuizResponse): boolean | null {
  if (!fitsQuestion(quiz, given)) return null;
  if (quiz.kind !== 'trace') return isCorrect(quiz, given);
  const [seed, chosen] = given as readonly number[];
  const asked = traceQuestionOf(quiz, seed ?? -1);
  return asked && chosen !== undefined && chosen < asked.options.length ? chosen === asked.right : null;
}

// The learner's run through one program: which session moved in each turn, and what they predicted.
import type { SqlSession } from './exercise.ts';
import { playOrder, type SqlRun } from './orders.ts';
import { questionOf, type SqlProgram, type SqlQuestion } from './predictions.ts';

/** `guess` is a place in the choices of that turn's question. */
export type SqlTurn = { readonly session: SqlSession; readonly guess?: number };

export type SqlPrediction = Pick<SqlQuestion, 'about'> & { readonly words: string; readonly isRight: boolean };

export type SqlAttempt = {
  readonly order: readonly SqlSession[];
  readonly run: SqlRun;
  /** One for each step, and null where nothing was asked. A question without an answer counts as wrong. */
  readonly predictions: readonly (SqlPrediction | null)[];
  readonly hasMiss: boolean;
};

/** Ignores the turns from the first impossible one on. */
export function attemptOf(of: SqlProgram, turns: readonly SqlTurn[]): SqlAttempt {
  const wanted = turns.map(({ session }) => session);
  const run = playOrder(of.record, of.program, wanted);
  const order = wanted.slice(0, run.steps.length);
  const predictions = order.map((_, at) => {
    const question = questionOf(of, order.slice(0, at + 1));
    const { guess = Number.NaN } = turns[at]!;
    return (
      question && { about: question.about, words: question.choices[guess] ?? '', isRight: guess === question.right }
    );
  });
  return { order, run, predictions, hasMiss: predictions.some((one) => one?.isRight === false) };
}

/** For an address, such as `ABAB1`. */
export const turnsTextOf = (turns: readonly SqlTurn[]): string =>
  turns.map(({ session, guess }) => `${session}${guess ?? ''}`).join('');

export const turnsOf = (text: string): readonly SqlTurn[] =>
  [...text.matchAll(/([AB])(\d)?/g)].map(([, session, guess]) => ({
    session: session as SqlSession,
    ...(guess && { guess: Number(guess) }),
  }));

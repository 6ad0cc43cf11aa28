// A prediction that a demo asks for before it shows its run: the question and the right answer, computed from the run.
// Runs on the server and gives plain data.

import { firstTrace } from '#lib/demo/trace-of.ts';
import { compile, type Scenario } from '#lib/lock/index.ts';
import { type Memo, makeMemo, perObject } from '#lib/memo.ts';
import { factsOf, questions } from './prediction-questions.ts';
import type { Sureness } from './sureness.ts';

export type Posed = {
  readonly demo: string;
  readonly question: string;
  readonly ask: string;
  readonly options: readonly { readonly id: string; readonly text: string }[];
  readonly right: string;
  /** The outcome, in one or two sentences. */
  readonly told: string;
};

export type Prediction = {
  readonly id: string;
  readonly demo: string;
  readonly question: string;
  readonly given: string;
  readonly sureness: Sureness;
};

/** A run with 47 clients takes a while to compute, and the questions are few. */
const posedFor = perObject<Scenario, Memo<Posed>>(() => makeMemo(questions.length));

export const pose = (scenario: Scenario, questionId: string): Posed =>
  posedFor(scenario)(questionId, () => makePosed(scenario, questionId));

/** Throws if the lesson names an unknown question, or one that does not fit the run. */
function makePosed(scenario: Scenario, questionId: string): Posed {
  const question = questions.find(({ id }) => id === questionId);
  if (!question) {
    throw new Error(`there is no question '${questionId}'; there are ${questions.map(({ id }) => id).join(', ')}`);
  }
  const { property } = question;
  if (property && scenario.expect[property] === undefined) {
    throw new Error(`'${questionId}' asks about ${property}, which the demo '${scenario.id}' does not look at`);
  }
  const trace = firstTrace(compile(scenario));
  const facts = factsOf(scenario, trace);
  const [right, ...more] = question.options.filter((option) => option.is(facts));
  if (!right || more.length > 0) {
    const fitting = right ? `${1 + more.length} of its options are right` : 'none of its options is right';
    throw new Error(`'${questionId}' does not fit the demo '${scenario.id}': ${fitting}`);
  }
  const last = question.options.filter((option) => option.isLast?.(facts));
  return {
    demo: scenario.id,
    question: question.id,
    ask: question.ask(facts),
    options: [...question.options.filter((one) => !last.includes(one)), ...last].map(({ id, text }) => ({
      id,
      text: text(facts),
    })),
    right: right.id,
    told: right.told(facts),
  };
}

// Searches a program for a list of goals, or for all the usual ones.

import {
  type AttackProgress,
  type Goal,
  type Guarantee,
  guarantees,
  type Trouble,
  usualTroubles,
} from '../question.ts';
import { examine, type SearchAnswer, type SearchPlan, type SearchReport } from './examine.ts';
import type { CodeProgram } from './program.ts';
import { type CodeQuestion, questionOf } from './setup.ts';
import { usualStages } from './stages.ts';

export type GoalQuestion = CodeQuestion & { readonly trouble: Trouble };
export type GoalProgress = AttackProgress & Pick<SearchReport<GoalQuestion>, 'round' | 'answers'>;
export type Answering = Generator<GoalProgress, readonly SearchAnswer<GoalQuestion>[]>;

export type SearchBudget = Pick<SearchPlan, 'stages' | 'maxEffort'>;

const maxStates = 2_000_000;
export const surveyBudget: SearchBudget = { stages: usualStages(150_000, 300_000), maxEffort: 750_000 };

export function appliesTo({ hasTokens }: CodeProgram, guarantee: Guarantee): boolean {
  return hasTokens || !(guarantee === 'rising-tokens' || guarantee === 'no-stale-write');
}

const implies = (broken: Trouble, other: Trouble): boolean =>
  broken === 'none' || (other === 'failedRenewal' && (broken === 'longWork' || broken === 'loss'));

/** What breaks without a fault is reported once. */
export function survey(program: CodeProgram, budget = surveyBudget): Answering {
  const goals = usualTroubles.flatMap((trouble): readonly Goal[] =>
    guarantees.filter((one) => appliesTo(program, one)).map((guarantee) => ({ trouble, guarantee })),
  );
  if (program.renews) goals.push({ trouble: 'failedRenewal', guarantee: 'one-believer' });
  return answersTo(
    program,
    goals,
    budget,
    (one, violated) =>
      one.guarantee !== violated.guarantee || !implies(violated.question.trouble, one.question.trouble),
  );
}

/** One search checks all guarantees under one trouble. Waiting has its own, since its clients must call again. */
export function* answersTo(
  program: CodeProgram,
  goals: readonly Goal[],
  budget: SearchBudget,
  isNeeded: NonNullable<SearchPlan<GoalQuestion>['isNeeded']>,
): Answering {
  const groupOf = ({ trouble, guarantee }: Goal): string => `${trouble} ${guarantee === 'nobody-stuck'}`;
  const questions = [...new Set(goals.map(groupOf))].map((group): GoalQuestion => {
    const own = goals.filter((goal) => groupOf(goal) === group);
    const { trouble } = own[0] as Goal;
    const asked = own.map(({ guarantee }) => guarantee);
    return { ...questionOf(trouble, asked), trouble };
  });
  const steps = examine(program, questions, { ...budget, timing: 'every-ms', maxStates, isNeeded });
  let before = 0;
  let latest = 0;
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
    const { done, states, question, round, answers } = step.value;
    if (states < latest) before += latest;
    latest = states;
    yield { done, states: before + states, trouble: question.trouble, round, answers };
  }
}

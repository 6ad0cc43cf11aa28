// Attacks a lock that is given as code: with the goals of an exercise, or with the usual faults and guarantees.
import { CodeError } from '#lib/lock/index.ts';
import { boundsOf } from './bounds.ts';
import { brokenRunOf } from './broken-run.ts';
import { type Answer, examine, type Plan, type Stage, usualStages } from './examine.ts';
import { misconductOf } from './misconduct.ts';
import { type Program, programOf, programWithOwnTtl, realTtl } from './program.ts';
import {
  type Attack,
  type AttackProgress,
  type Finding,
  type Goal,
  type Guarantee,
  guarantees,
  type Outcome,
  type Trouble,
} from './question.ts';
import { type Interpreter, openSandbox } from './sandbox/interpreter.ts';
import { type Question, questionOf } from './setup.ts';

type Asked = Question & { readonly trouble: Trouble };

/** An exercise has its verdict within seconds. People wait longer for their own lock. */
const exerciseStages = usualStages(200_000, 300_000);
export const fullStages = usualStages(1_500_000, 2_500_000);
const maxStates = 2_000_000;

export const tokenGuarantees: readonly Guarantee[] = ['rising-tokens', 'no-stale-write'];

export function* attack(interpreter: Interpreter, { source, goals }: Attack): Generator<AttackProgress, Outcome> {
  try {
    const sandbox = openSandbox(interpreter, source);
    try {
      return yield* goals
        ? attackGoals(programOf(sandbox, realTtl), goals)
        : survey(programWithOwnTtl(sandbox, realTtl));
    } finally {
      sandbox.close();
    }
  } catch (error) {
    if (!(error instanceof CodeError)) throw error;
    return { kind: 'rejected', line: error.line, words: error.message };
  }
}

function* attackGoals(program: Program, goals: readonly Goal[]): Generator<AttackProgress, Outcome> {
  const rank = ({ question, guarantee }: Answer): number =>
    goals.findIndex((goal) => goal.guarantee === guarantee && goal.trouble === (question as Asked).trouble);
  const applies = ({ guarantee }: Goal): boolean => program.hasTokens || !tokenGuarantees.includes(guarantee);
  const answers = yield* answersTo(
    program,
    goals.filter(applies),
    exerciseStages,
    (one, violated) => rank(one) < rank(violated),
  );
  if (answers.every(({ kind }) => kind !== 'violated')) {
    const fault = misconductOf(program);
    if (fault) return { kind: 'rejected', ...fault };
    const line = program.alone.actions.find((action) => action.do === 'work')?.line ?? null;
    if (!goals.every(applies))
      return { kind: 'rejected', line, words: 'The work gets no fencing token: pass it as work(token).' };
  }
  return outcomeOf(
    program,
    answers.toSorted((a, b) => rank(a) - rank(b)),
  );
}

/** Each guarantee under each trouble. What breaks without a fault is reported once. */
export function* survey(program: Program): Generator<AttackProgress, Outcome> {
  const renews = program.alone.actions.some((action) => action.do === 'timer');
  const troubles: readonly Trouble[] = [
    'none',
    'crash',
    'pause',
    'delay',
    'clockJump',
    ...(renews ? ['longWork' as const] : []),
  ];
  const asked = guarantees.filter((guarantee) => program.hasTokens || !tokenGuarantees.includes(guarantee));
  const goals = troubles.flatMap((trouble) => asked.map((guarantee) => ({ trouble, guarantee })));
  const isNeeded = (one: Answer, violated: Answer): boolean =>
    one.guarantee !== violated.guarantee || (violated.question as Asked).trouble !== 'none';
  return outcomeOf(program, yield* answersTo(program, goals, fullStages, isNeeded));
}

/** One search checks all guarantees under one trouble. Waiting has a search of its own, since it needs other clients. */
function* answersTo(
  program: Program,
  goals: readonly Goal[],
  stages: readonly Stage[],
  isNeeded: NonNullable<Plan['isNeeded']>,
): Generator<AttackProgress, readonly Answer<Asked>[]> {
  const groupOf = ({ trouble, guarantee }: Goal): string => `${trouble} ${guarantee === 'nobody-stuck'}`;
  const questions = [...new Set(goals.map(groupOf))].map((group): Asked => {
    const own = goals.filter((goal) => groupOf(goal) === group);
    const { trouble } = own[0] as Goal;
    return {
      ...questionOf(
        trouble,
        own.map(({ guarantee }) => guarantee),
      ),
      trouble,
    };
  });
  const steps = examine(program, questions, { stages, timing: 'every-ms', maxStates, isNeeded });
  let [before, latest] = [0, 0];
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
    const { done, states, question } = step.value;
    if (states < latest) before += latest;
    latest = states;
    yield { done, states: before + states, trouble: question.trouble };
  }
}

function outcomeOf(program: Program, answers: readonly Answer<Asked>[]): Outcome {
  const findings = answers.map(({ question, guarantee, kind, searched }): Finding => {
    const { trouble } = question;
    if (kind !== 'violated' || !searched?.trace)
      return { trouble, guarantee, kind: kind === 'holds' ? kind : 'unknown' };
    const needsFault = searched.verdict.faults > 0 || trouble === 'longWork';
    const isUnavoidable = needsFault && guarantee === 'one-believer' && (trouble === 'pause' || trouble === 'delay');
    const run = brokenRunOf(program, searched, searched.trace, guarantee);
    return { trouble: needsFault ? trouble : 'none', guarantee, kind, isUnavoidable, run };
  });
  return {
    kind: 'checked',
    findings,
    bounds: boundsOf(
      program,
      answers.filter(({ kind }) => kind === 'holds'),
    ),
  };
}

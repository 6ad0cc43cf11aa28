// Attacks a lock that is given as code: with the goals of an exercise, or with the usual faults and guarantees.
import { CodeError, lineOf } from '#lib/lock/index.ts';
import type { Attack, AttackProgress, CodeFault, Finding, Goal, Outcome } from '../question.ts';
import { boundsOf } from '../report/bounds.ts';
import { brokenRunOf } from '../report/broken-run.ts';
import { type Interpreter, openSandbox } from '../sandbox/interpreter.ts';
import { type Answer, usualStages } from '../search/examine.ts';
import { type Asked, answersTo, appliesTo, isUnavoidable, survey } from '../search/goals.ts';
import { type Program, programOf, programWithOwnTtl, realTtl } from '../search/program.ts';
import { endlessTimer, misconductOf } from './misconduct.ts';

/** An exercise has its verdict within seconds. */
const exerciseBudget = { stages: usualStages(90_000, 250_000), maxEffort: 330_000 };

export function* attack(interpreter: Interpreter, { source, goals }: Attack): Generator<AttackProgress, Outcome> {
  try {
    const sandbox = openSandbox(interpreter, source);
    try {
      if (goals) return yield* attackGoals(programOf(sandbox, realTtl), goals);
      const program = programWithOwnTtl(sandbox, realTtl);
      const answers = yield* survey(program);
      return outcomeOf(program, answers, misconductOf(program));
    } finally {
      sandbox.close();
    }
  } catch (error) {
    if (!(error instanceof CodeError)) throw error;
    return { kind: 'rejected', line: lineOf(error), words: error.message };
  }
}

function* attackGoals(program: Program, goals: readonly Goal[]): Generator<AttackProgress, Outcome> {
  const timer = endlessTimer(program);
  if (timer) return { kind: 'rejected', ...timer };
  const rank = ({ question, guarantee }: Answer<Asked>): number =>
    goals.findIndex((goal) => goal.guarantee === guarantee && goal.trouble === question.trouble);
  const searched = goals.filter(({ guarantee }) => appliesTo(program, guarantee));
  const answers = yield* answersTo(program, searched, exerciseBudget, (one, violated) => rank(one) < rank(violated));
  const [fault] = answers.some(({ kind }) => kind === 'violated') ? [] : misconductOf(program, goals);
  const inOrder = answers.toSorted((a, b) => rank(a) - rank(b));
  return fault ? { kind: 'rejected', ...fault } : outcomeOf(program, inOrder);
}

function outcomeOf(program: Program, answers: readonly Answer<Asked>[], warnings: readonly CodeFault[] = []): Outcome {
  const findings = answers.map((answer): Finding => {
    const { question, guarantee, kind, searched } = answer;
    if (kind !== 'violated' || !searched?.trace)
      return { trouble: question.trouble, guarantee, kind: kind === 'holds' ? kind : 'unknown' };
    const trouble = searched.verdict.faults > 0 || question.trouble === 'longWork' ? question.trouble : 'none';
    const run = brokenRunOf(program, searched, searched.trace, guarantee);
    return { trouble, guarantee, kind, isUnavoidable: isUnavoidable(program, answer), run };
  });
  return { kind: 'checked', findings, bounds: boundsOf(program, answers), warnings };
}

// Attacks a lock that is given as code: with the goals of an exercise, or with the usual faults and guarantees.
import { CodeError, lineOf } from '#lib/lock/index.ts';
import { openLock } from '../entry/open-lock.ts';
import type { Attack, AttackProgress, CheckOutcome, CodeFault, CodeFinding, Goal } from '../question.ts';
import { boundsOf } from '../report/bounds.ts';
import { brokenRunOf } from '../report/broken-run.ts';
import { type Interpreter, openSandbox } from '../sandbox/interpreter.ts';
import type { SearchAnswer } from '../search/examine.ts';
import { answersTo, appliesTo, type GoalQuestion, survey } from '../search/goals.ts';
import { type CodeProgram, programOf, programWithOwnTtl, realTtl } from '../search/program.ts';
import { usualStages } from '../search/stages.ts';
import { endlessTimer, misconductOf } from './misconduct.ts';

/** An exercise has its verdict within seconds. */
const exerciseBudget = { stages: usualStages(90_000, 250_000), maxEffort: 330_000 };

export function* attack(
  interpreter: Interpreter,
  { goals, ...files }: Attack,
): Generator<AttackProgress, CheckOutcome> {
  try {
    const sandbox = goals ? openSandbox(interpreter, files.source) : openLock(interpreter, files).sandbox;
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

function* attackGoals(program: CodeProgram, goals: readonly Goal[]): Generator<AttackProgress, CheckOutcome> {
  const timer = endlessTimer(program);
  if (timer) return { kind: 'rejected', ...timer };
  const rank = ({ question, guarantee }: SearchAnswer<GoalQuestion>): number =>
    goals.findIndex((goal) => goal.guarantee === guarantee && goal.trouble === question.trouble);
  const searched = goals.filter(({ guarantee }) => appliesTo(program, guarantee));
  const answers = yield* answersTo(program, searched, exerciseBudget, (one, violated) => rank(one) < rank(violated));
  const [fault] = answers.some(({ kind }) => kind === 'violated') ? [] : misconductOf(program, goals);
  const inOrder = answers.toSorted((a, b) => rank(a) - rank(b));
  return fault ? { kind: 'rejected', ...fault } : outcomeOf(program, inOrder);
}

function outcomeOf(
  program: CodeProgram,
  answers: readonly SearchAnswer<GoalQuestion>[],
  warnings: readonly CodeFault[] = [],
): CheckOutcome {
  const findings = answers.map((answer): CodeFinding => {
    const { question, guarantee, kind, searched } = answer;
    if (kind !== 'violated' || !searched?.trace)
      return { trouble: question.trouble, guarantee, kind: kind === 'holds' ? kind : 'unknown' };
    const trouble = searched.verdict.faults > 0 || question.trouble === 'longWork' ? question.trouble : 'none';
    const run = brokenRunOf(program, searched, searched.trace, guarantee);
    return { trouble, guarantee, kind, isUnavoidable: answer.isUnavoidable, run };
  });
  return { kind: 'checked', findings, bounds: boundsOf(program, answers), warnings };
}

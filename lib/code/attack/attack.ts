// Attacks a lock that is given as code: with the goals of an exercise, or with the usual faults and guarantees.
import { CodeError } from '#lib/lock/index.ts';
import { openLock } from '../entry/open-lock.ts';
import type { Attack, AttackProgress, Checked, CheckOutcome, Goal } from '../question.ts';
import { type Interpreter, openSandbox, type Sandbox } from '../sandbox/interpreter.ts';
import type { SearchAnswer } from '../search/examine.ts';
import { answersTo, appliesTo, type GoalQuestion, type SearchBudget, survey } from '../search/goals.ts';
import { type CodeProgram, programOf, programWithOwnTtl, realTtl } from '../search/program.ts';
import { usualStages } from '../search/stages.ts';
import { checkEachVersion, type VersionCheck } from './each-version.ts';
import { endlessTimer, findFlaws } from './flaws.ts';
import { outcomeOf, rejectionOf, withOutcomes } from './outcome.ts';

type Attacking = Generator<AttackProgress, CheckOutcome>;

/** An exercise has its verdict within seconds. */
const exerciseBudget = { stages: usualStages(90_000, 250_000), maxEffort: 330_000 };

/** `budget` is for the survey of a lock without goals. */
export function* attack(interpreter: Interpreter, { goals, ...files }: Attack, budget?: SearchBudget): Attacking {
  let sandbox: Sandbox | undefined;
  function* check({ lock, isAside, named }: VersionCheck): Generator<AttackProgress, Checked> {
    sandbox?.close();
    sandbox = lock.sandbox;
    const program = programWithOwnTtl(sandbox, realTtl);
    const steps = withOutcomes(program, lock.reading, survey(program, budget));
    return (yield* progressOf(steps, isAside ? undefined : named)).outcome;
  }
  try {
    if (goals) {
      sandbox = openSandbox(interpreter, files.source);
      return yield* attackGoals(programOf(sandbox, realTtl), goals);
    }
    return (yield* checkEachVersion(openLock(interpreter, files), files, check)).outcome;
  } catch (error) {
    if (!(error instanceof CodeError)) throw error;
    return rejectionOf(error);
  } finally {
    sandbox?.close();
  }
}

/** Leaves out what a worker cannot send, and without `show` also the verdicts so far. */
function* progressOf<Result>(
  steps: Generator<AttackProgress, Result>,
  show?: (found: Checked) => Checked,
): Generator<AttackProgress, Result> {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
    const { done, states, trouble, found } = step.value;
    yield { done, states, trouble, ...(found && show && { found: show(found) }) };
  }
}

function* attackGoals(program: CodeProgram, goals: readonly Goal[]): Attacking {
  const timer = endlessTimer(program);
  if (timer) return { kind: 'rejected', ...timer };
  const rank = ({ question, guarantee }: SearchAnswer<GoalQuestion>): number =>
    goals.findIndex((goal) => goal.guarantee === guarantee && goal.trouble === question.trouble);
  const searched = goals.filter(({ guarantee }) => appliesTo(program, guarantee));
  const answers = yield* progressOf(
    answersTo(program, searched, exerciseBudget, (one, violated) => rank(one) < rank(violated)),
  );
  const [fault] = answers.some(({ kind }) => kind === 'violated') ? [] : findFlaws(program, goals);
  // An exercise that has long work among its goals demands a renewal.
  const inOrder = answers
    .map((one) => (one.question.trouble === 'longWork' ? { ...one, isUnavoidable: false } : one))
    .sort((a, b) => rank(a) - rank(b));
  return fault ? { kind: 'rejected', ...fault } : outcomeOf(program, inOrder);
}

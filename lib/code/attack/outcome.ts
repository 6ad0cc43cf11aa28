// Turns the answers of searches into an outcome, at their end and while they run.

import { type CodeError, lineOf } from '#lib/lock/index.ts';
import { CannotRun } from '../entry/obstacles.ts';
import type { Checked, CodeFault, CodeFlaw, LockReading, Rejected } from '../question.ts';
import { boundsOf } from '../report/bounds.ts';
import type { SearchAnswer } from '../search/examine.ts';
import { unsearchedAfterError } from '../search/failed-work.ts';
import type { CodeProgram } from '../search/program.ts';
import { releaseCause } from './evidence.ts';
import { findingOf } from './finding.ts';
import { fixedValueLimits } from './fixed-values.ts';
import { findFlaws } from './flaws.ts';

export function outcomeOf(program: CodeProgram, answers: readonly SearchAnswer[]): Checked {
  const findings = answers.map((answer) => findingOf(program, answer));
  return { kind: 'checked', findings, bounds: boundsOf(program, answers), warnings: [] };
}

export type SearchStep = { readonly answers: readonly SearchAnswer[]; readonly round: number };
export type Concluded = { readonly answers: readonly SearchAnswer[]; readonly outcome: Checked };

/** Adds `found` to each step that has a new verdict or begins a round. The flaws join after the first round. */
export function* withOutcomes<Step extends SearchStep>(
  program: CodeProgram,
  reading: LockReading,
  steps: Generator<Step, readonly SearchAnswer[]>,
): Generator<Step & { readonly found?: Checked }, Concluded> {
  let lastSummary = '';
  let flaws: readonly CodeFlaw[] | undefined;
  for (;;) {
    const { done, value: step } = steps.next();
    if (done) return { answers: step, outcome: finalOutcomeOf(program, reading, step) };
    if (step.round > 0) flaws ??= flawsOf(program, reading);
    const decided = step.answers.filter(({ kind }) => kind !== 'unknown');
    const summary = `${step.round} ${decided.map(({ kind, isUnavoidable }) => [kind, isUnavoidable])}`;
    if (summary === lastSummary) yield step;
    else yield { ...step, found: { ...outcomeOf(program, decided), warnings: flaws ?? [], reading, isPartial: true } };
    lastSummary = summary;
  }
}

function finalOutcomeOf(program: CodeProgram, reading: LockReading, answers: readonly SearchAnswer[]): Checked {
  // Only the usual searches include long work. A search that flags describe leaves code out on purpose.
  const isSurvey = answers.some(({ question }) => question.hold === 'long');
  const outcome = { ...outcomeOf(program, answers), warnings: flawsOf(program, reading) };
  const unrun = program.unrun(isSurvey);
  const unsearched = isSurvey ? [...idleTimerOf(program), ...unsearchedAfterError(program)] : [];
  const { gaps: fixed, shared } = fixedValueLimits(program);
  return {
    ...outcome,
    reading: { ...reading, sharedSettings: shared },
    // The reason why a line never ran says more than the fact.
    unrun: unrun.filter(({ name, line }) => name || !fixed.some((gap) => gap.line === line)),
    unjudged: [...unsearched, ...fixed],
  };
}

/** What single runs show to be wrong, and the branches that skip the lock if Redis is down. */
function flawsOf(program: CodeProgram, { fallbacks = [] }: LockReading): readonly CodeFlaw[] {
  const withExactCause = (flaw: CodeFlaw): CodeFlaw =>
    flaw.cause === 'failed-release' ? { ...flaw, cause: releaseCause(program) } : flaw;
  const skipped = fallbacks.map((fallback): CodeFlaw => ({ ...fallback, cause: 'skipped-lock' }));
  return [...findFlaws(program).map(withExactCause), ...skipped];
}

function idleTimerOf({ idleTimer: line = null }: CodeProgram): readonly CodeFault[] {
  return line === null ? [] : [{ line, words: 'sets a timer that renews nothing, so long work was not judged' }];
}

export function rejectionOf(error: CodeError, reading?: LockReading): Rejected {
  const rejected = {
    kind: 'rejected',
    line: lineOf(error),
    words: error.message,
    ...(reading && { reading }),
  } as const;
  if (!(error instanceof CannotRun)) return rejected;
  const { obstacles, wrapper, files } = error;
  return { ...rejected, obstacles, wrapper, files: reading?.files ?? files };
}

// Turns the answers of searches into an outcome, at their end and while they run.

import { type CodeError, lineOf, type Trace } from '#lib/lock/index.ts';
import { CannotRun } from '../entry/obstacles.ts';
import {
  type Checked,
  type CodeFault,
  type CodeFinding,
  type LockReading,
  type Rejected,
  type Trouble,
  troubles,
} from '../question.ts';
import { boundsOf } from '../report/bounds.ts';
import { brokenRunOf } from '../report/broken-run.ts';
import type { SearchAnswer } from '../search/examine.ts';
import { unsearchedAfterError } from '../search/failed-work.ts';
import type { CodeProgram } from '../search/program.ts';
import { blameOf } from './blame.ts';
import { releaseCause } from './evidence.ts';
import { findFlaws } from './flaws.ts';

/** A run takes a while to tell, and is asked for with each new verdict. */
const told = new WeakMap<SearchAnswer, { readonly trace: Trace; readonly finding: CodeFinding }>();

export function findingOf(program: CodeProgram, answer: SearchAnswer): CodeFinding {
  const { question, guarantee, kind, searched, isUnavoidable } = answer;
  const withoutFault = question.hold === 'long' ? 'longWork' : 'none';
  const troubleWith = (kinds: readonly string[]): Trouble =>
    question.hold === 'long' && kinds.length > 0
      ? 'failedRenewal'
      : (troubles.find((one) => kinds.includes(one)) ?? withoutFault);
  const asked = troubleWith(question.faults.map((fault) => fault.kind));
  if (kind !== 'violated' || !searched?.trace)
    return { trouble: asked, guarantee, kind: kind === 'holds' ? kind : 'unknown' };
  const { trace } = searched;
  const known = told.get(answer);
  if (known?.trace === trace) return known.finding;
  const struck = trace.steps.flatMap(({ move }) => (move.kind === 'fault' ? move.fault.kind : []));
  const finding: CodeFinding = {
    trouble: troubleWith(struck.slice(0, 1)),
    guarantee,
    kind,
    isUnavoidable,
    run: brokenRunOf(program, searched, trace, guarantee),
    blame: blameOf(program, searched, trace, guarantee),
  };
  told.set(answer, { trace, finding });
  return finding;
}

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
  const fallbacks = (reading.fallbacks ?? []).map((one) => ({ ...one, cause: 'skipped-lock' as const }));
  const flaws = (): Checked['warnings'] =>
    [...findFlaws(program), ...fallbacks].map((flaw) =>
      flaw.cause === 'failed-release' ? { ...flaw, cause: releaseCause(program) } : flaw,
    );
  let before = '';
  let warnings: Checked['warnings'] | undefined;
  let step = steps.next();
  for (; !step.done; step = steps.next()) {
    const known = step.value.answers.filter(({ kind }) => kind !== 'unknown');
    const now = `${step.value.round} ${known.map(({ kind, isUnavoidable }) => [kind, isUnavoidable])}`;
    if (step.value.round > 0) warnings ??= flaws();
    const found = now !== before && {
      ...outcomeOf(program, known),
      warnings: warnings ?? [],
      reading,
      isPartial: true,
    };
    yield found ? { ...step.value, found } : step.value;
    before = now;
  }
  const answers = step.value;
  const isSurvey = answers.some(({ question }) => question.hold === 'long');
  return {
    answers,
    outcome: {
      ...outcomeOf(program, answers),
      warnings: flaws(),
      reading,
      unrun: program.unrun(isSurvey),
      unjudged: isSurvey ? unjudgedIn(program) : [],
    },
  };
}

function unjudgedIn(program: CodeProgram): readonly CodeFault[] {
  const { idleTimer: line = null } = program;
  const timers =
    line === null ? [] : [{ line, words: 'sets a timer that renews nothing, so long work was not judged' }];
  return [...timers, ...unsearchedAfterError(program)];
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

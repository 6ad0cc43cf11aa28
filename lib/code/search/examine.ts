// Answers questions about a program with searches of growing size. The smallest finds most bugs at once; the larger
// ones run for as long as the effort allows, and an answer names the sizes that were searched to the end.
import type { SearchProgress, Timing } from '#lib/lock/index.ts';
import type { Guarantee } from '../question.ts';
import type { CodeProgram } from './program.ts';
import { type Searched, search } from './search.ts';
import { type CodeQuestion, retry, type Setup, type Size, setupOf } from './setup.ts';
import { canJudge, type SearchStage, stagesFor } from './stages.ts';
import { isUnavoidable, withoutLimits } from './unavoidable.ts';

export type SearchPlan<Q extends CodeQuestion = CodeQuestion> = {
  readonly stages: readonly SearchStage[];
  readonly timing: Timing;
  /** After so much effort in all, no larger size is searched. */
  readonly maxEffort?: number;
  /** The limit of each search. */
  readonly maxStates: number;
  /** Is this answer still of interest, now that another is known to be violated? */
  isNeeded?(answer: SearchAnswer<Q>, violated: SearchAnswer<Q>): boolean;
};

export type SearchAnswer<Q extends CodeQuestion = CodeQuestion> = {
  readonly question: Q;
  readonly guarantee: Guarantee;
  kind: 'holds' | 'violated' | 'unknown';
  /** It is violated only as by every lease. The search goes on, and a bug replaces that run. */
  isUnavoidable: boolean;
  /** The search that has broken it, else the largest that has ended, else the first. */
  searched: Searched | null;
  readonly sizes: Size[];
};

/** `round` counts the stages from 0. */
export type SearchReport<Q extends CodeQuestion> = SearchProgress & {
  readonly question: Q;
  readonly done: number;
  readonly round: number;
  readonly answers: readonly SearchAnswer<Q>[];
};

export function* examine<Q extends CodeQuestion>(
  program: CodeProgram,
  questions: readonly Q[],
  plan: SearchPlan<Q>,
): Generator<SearchReport<Q>, readonly SearchAnswer<Q>[]> {
  let answers = questions.flatMap((question) =>
    question.guarantees.map(
      (guarantee): SearchAnswer<Q> => ({
        question,
        guarantee,
        kind: 'unknown',
        isUnavoidable: false,
        searched: null,
        sizes: [],
      }),
    ),
  );
  let spent = 0;
  const ended = new Map<string, Searched>();
  const firstEfforts = new Map<Q, number>();
  const effortOf = (question: Q): number => firstEfforts.get(question) ?? 0;

  const stages = stagesFor(program, plan.stages);
  for (const [round, { size, growth, effort: whole }] of stages.entries()) {
    let left = round === 0 ? whole : Math.min(whole, (plan.maxEffort ?? Number.POSITIVE_INFINITY) - spent);
    // The cheap ones come first, so that the others get what they leave. But a race for the lock of a dead holder
    // shows only among three clients.
    const costOf = (one: Q): number => (size.clients > 2 && isAboutCrashRace(one) ? 0 : effortOf(one));
    const order = round === 0 ? questions : questions.toSorted((a, b) => costOf(a) - costOf(b));
    for (const [index, question] of order.entries()) {
      const done = (round + index / order.length) / stages.length;
      for (;;) {
        const effort = left / Math.min(2, order.length - index);
        if (round > 0 && effort <= growth * effortOf(question)) break;
        const { open, setup } = nextSearch(program, question, size, answers);
        if (open.length === 0) break;
        const isCoarse = size.isCoarse || size.isOneProcess || (size.isExact && setup.retry[0] > retry[1]);
        const timing = isCoarse ? 'corners' : plan.timing;
        // Questions are the same where their faults cannot matter.
        const name = JSON.stringify([timing, setup.faults.length > 0 ? setup : { ...setup, excused: null }]);
        let searched = ended.get(name);
        if (!searched) {
          const steps = search(program, setup, { effort, states: plan.maxStates, timing });
          let step = steps.next();
          for (; !step.done; step = steps.next()) yield { ...step.value, question, done, round, answers };
          searched = step.value;
          left -= searched.effort;
          spent += searched.effort;
          if (!searched.trace) ended.set(name, searched);
        }
        if (round === 0) firstEfforts.set(question, searched.effort);
        const broken = searched.trace ? recordRun(program, open, searched) : recordEnd(open, searched, size);
        answers = answers.filter((one) =>
          broken.every((violated) => one === violated || (plan.isNeeded?.(one, violated) ?? true)),
        );
        yield { ...searched.verdict, question, done, round, answers };
        if (broken.length === 0) break;
      }
    }
  }
  return answers;
}

const isAboutCrashRace = ({ faults, guarantees }: CodeQuestion): boolean =>
  faults.some(({ kind }) => kind === 'crash') && !guarantees.includes('nobody-stuck');

function nextSearch<Q extends CodeQuestion>(
  program: CodeProgram,
  question: Q,
  size: Size,
  answers: readonly SearchAnswer<Q>[],
): { readonly open: readonly SearchAnswer<Q>[]; readonly setup: Setup } {
  const whole = setupOf(program, question, size);
  const beyond = withoutLimits(program, whole);
  const open = answers.filter(
    (one) =>
      one.question === question &&
      (one.kind !== 'violated' || (one.isUnavoidable && beyond !== null)) &&
      canJudge(program, size, one.guarantee),
  );
  const limits = open.filter((one) => one.isUnavoidable).map(({ guarantee }) => guarantee);
  const excused = beyond && { properties: limits, after: beyond.after };
  return {
    open,
    setup: { ...whole, properties: open.map(({ guarantee }) => guarantee), excused: excused ?? undefined },
  };
}

/** Returns the answers that the run breaks. */
function recordRun<Q extends CodeQuestion>(
  program: CodeProgram,
  open: readonly SearchAnswer<Q>[],
  searched: Searched,
): readonly SearchAnswer<Q>[] {
  const broken = open.filter(({ guarantee }) => searched.trace?.broken.includes(guarantee));
  if (broken.length === 0) throw new Error('the run that the search has found breaks nothing');
  for (const answer of broken) {
    // If it was unavoidable before, this search has left such runs out.
    answer.isUnavoidable = !answer.isUnavoidable && isUnavoidable(program, searched, answer.guarantee);
    answer.kind = 'violated';
    answer.searched = searched;
  }
  return broken;
}

function recordEnd<Q extends CodeQuestion>(
  open: readonly SearchAnswer<Q>[],
  searched: Searched,
  size: Size,
): readonly [] {
  const { verdict, system } = searched;
  const faults = system.scenario.faults.reduce((sum, { atMost }) => sum + atMost, 0);
  const isWhole =
    verdict.kind === 'holds' ||
    (verdict.kind === 'unknown' && verdict.stoppedBy === 'depth' && verdict.faults === faults);
  for (const answer of open) {
    if (isWhole) answer.sizes.push(size);
    // These only add to the first search.
    if (answer.kind === 'violated' || (answer.searched && (size.isExact || size.isOneProcess))) continue;
    if (isWhole || answer.searched === null) answer.searched = searched;
    if (isWhole) answer.kind = 'holds';
  }
  return [];
}

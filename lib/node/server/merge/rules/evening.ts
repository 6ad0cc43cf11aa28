// Merges two evenings of one date.
import 'server-only';
import { isDeepStrictEqual } from 'node:util';
import { type StoredStep, withFirstTries } from '#lib/node/store/evenings.ts';
import type { UserRow } from '#lib/node/store/whole-user/rows.ts';
import { maxEvening } from '#lib/plan/step-schema.ts';
import type { Context, Rule } from './rule.ts';

const stepsOf = ({ steps }: UserRow<'Evening'>): readonly StoredStep[] => JSON.parse(steps) as StoredStep[];
const stepsEnded = (evening: UserRow<'Evening'>): number => stepsOf(evening).filter(({ outcome }) => outcome).length;
const stepsOpen = (evening: UserRow<'Evening'>): number => stepsOf(evening).length - stepsEnded(evening);
const taskOf = ({ outcome, firstTry, minutes, ...task }: StoredStep): object => task;

/** Of two different evenings that are both under way, the further has fewer steps left. Else it has ended more. */
function isFurther(one: UserRow<'Evening'>, other: UserRow<'Evening'>): boolean {
  const areBothUnderWay = +one.startedAt !== +other.startedAt && stepsEnded(one) > 0 && stepsEnded(other) > 0;
  const lead = areBothUnderWay ? stepsOpen(other) - stepsOpen(one) : 0;
  return (lead || stepsEnded(one) - stepsEnded(other)) > 0;
}

/** New steps go last, since a browser names a step by its index. */
function withEndedSteps(steps: readonly StoredStep[], others: readonly StoredStep[]): readonly StoredStep[] {
  const unmatched = [...others];
  const matched = steps.map((step) => {
    const at = unmatched.findIndex((other) => other.outcome && isDeepStrictEqual(taskOf(other), taskOf(step)));
    const [twin] = at < 0 ? [] : unmatched.splice(at, 1);
    return twin && step.outcome !== 'done' ? { ...step, outcome: twin.outcome } : step;
  });
  return [...matched, ...unmatched.filter(({ outcome }) => outcome)];
}

/** The further evening stays. It gains the ended steps and the first tries that it lacks. */
function bothEvenings(own: UserRow<'Evening'>, incoming: UserRow<'Evening'>, { omit }: Context): UserRow<'Evening'> {
  const [kept, other] = isFurther(incoming, own) ? [incoming, own] : [own, incoming];
  const all = withEndedSteps(stepsOf(kept), stepsOf(other));
  const steps = JSON.stringify(withFirstTries(all, [...stepsOf(own), ...stepsOf(incoming)]));
  if (all.length > maxEvening.steps || steps.length > maxEvening.characters) {
    omit('Evening too long to join with yours', own.date);
    return own;
  }
  // Cards and answers count for a step from the evening's start on.
  return { ...kept, steps, startedAt: new Date(Math.min(+own.startedAt, +incoming.startedAt)) };
}

export const eveningRule: Rule<UserRow<'Evening'>> = {
  same: ['date'],
  merged: bothEvenings,
  quota: [2000, 'evenings'],
};

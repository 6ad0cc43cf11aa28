// Merges two evenings of one date.
import 'server-only';
import { isDeepStrictEqual } from 'node:util';
import { isOnlyTry, type StoredStep, triesIn, withTries } from '#lib/node/store/evenings.ts';
import type { UserRow } from '#lib/node/store/whole-user/rows.ts';
import { fitsEvening, maxEvenings } from '#lib/plan/step-schema.ts';
import type { Context, Rule } from './rule.ts';

const writtenIn = ({ steps }: UserRow<'Evening'>): readonly StoredStep[] => JSON.parse(steps) as StoredStep[];
const stepsOf = (evening: UserRow<'Evening'>): readonly StoredStep[] =>
  writtenIn(evening).filter((step) => !isOnlyTry(step));
const stepsEnded = (evening: UserRow<'Evening'>): number => stepsOf(evening).filter(({ outcome }) => outcome).length;
const stepsOpen = (evening: UserRow<'Evening'>): number => stepsOf(evening).length - stepsEnded(evening);
const taskOf = ({ outcome, firstTry, minutes, ...task }: StoredStep): object => task;

/** Of two different evenings that are both under way, the further has fewer steps left. Else it has ended more. */
function isFurther(one: UserRow<'Evening'>, other: UserRow<'Evening'>): boolean {
  if (stepsOf(other).length === 0) return stepsOf(one).length > 0;
  const areBothUnderWay = +one.startedAt !== +other.startedAt && stepsEnded(one) > 0 && stepsEnded(other) > 0;
  const lead = areBothUnderWay ? stepsOpen(other) - stepsOpen(one) : 0;
  return (lead || stepsEnded(one) - stepsEnded(other)) > 0;
}

/** New steps go last, since older releases name a step by its index. */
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
  const tries = triesIn([...writtenIn(own), ...writtenIn(incoming)]);
  const all = withTries(withEndedSteps(stepsOf(kept), stepsOf(other)), tries);
  if (!fitsEvening(all)) {
    const ownWithTries = withTries(stepsOf(own), tries);
    const hasRoom = fitsEvening(ownWithTries);
    const lost = hasRoom ? [] : triesIn(writtenIn(incoming)).map(({ text }) => text);
    omit('Evening too long to join with yours', own.date, lost);
    return hasRoom ? { ...own, steps: JSON.stringify(ownWithTries) } : own;
  }
  const steps = JSON.stringify(all);
  // Cards and answers count for a step from the evening's start on.
  return { ...kept, steps, startedAt: new Date(Math.min(+own.startedAt, +incoming.startedAt)) };
}

export const eveningRule: Rule<UserRow<'Evening'>> = {
  same: ['date'],
  merged: bothEvenings,
  quota: [maxEvenings, 'evenings'],
};

// Tonight for one learner: the steps of the plan, or of the evening they have begun, with the texts and links that a
// page needs.
import 'server-only';
import { type Day, dayAt, type LocalDay } from '#lib/day.ts';
import { findSettings, type StoredSettings } from '#lib/node/store/plans.ts';
import type { ShownEvening } from '#lib/plan/shown.ts';
import { cardsIn, type NamedLevel, type Plan, type Step } from '#lib/plan/types.ts';
import { loadCandidates } from './candidates.ts';
import { dayPlan, stepsLeft } from './day-plan.ts';
import { loadDeck } from './due-cards.ts';
import { beginEvening, type EveningNow, eveningNow, isOpen, replaceOpenSteps, type StepNow } from './evenings.ts';
import { loadPlan } from './plan.ts';
import { shownEvening } from './shown-evening.ts';

const notBegun = (step: Step): StepNow => ({
  step,
  state: 'open',
  done: 0,
  cardsLeft: step.kind === 'cards' ? step.cards : [],
  isGood: false,
});

export type Tonight = {
  /** Null until the learner has chosen settings. */
  readonly settings: StoredSettings | null;
  readonly plan: Plan;
  readonly evening: ShownEvening;
  /** Whether the evening was begun. Then its steps stay, even if the plan changes. */
  readonly begun: boolean;
  /** The evening with more steps, for a learner who has finished it and wants to go on; else null. */
  readonly more: ShownEvening | null;
  /** Tomorrow's plan, once all steps of tonight are over; else null. */
  readonly tomorrow: Plan | null;
};

const dayAfter = ({ end, zone }: LocalDay): LocalDay => dayAt(end, zone);

/** The time and day for which to plan: now, or tomorrow once all steps of tonight are over. */
export async function eveningToPlan(
  userId: string,
  now: number,
  day: LocalDay,
): Promise<{ readonly now: number; readonly day: LocalDay }> {
  const running = await eveningNow(userId, day);
  return isAllOver(running) ? { now: day.end, day: dayAfter(day) } : { now, day };
}

const isAllOver = (running: EveningNow | null): running is EveningNow =>
  running !== null && !running.steps.some(isOpen);

/** What is left of the day's plan; for an evening that was begun, what could be added to it. */
async function planTonight(
  userId: string,
  now: number,
  day: LocalDay,
  levels: readonly NamedLevel[],
  running: EveningNow | null,
): ReturnType<typeof loadPlan> {
  if (running) return loadPlan(userId, now, day, levels);
  const settings = await findSettings(userId);
  const plan = await dayPlan(userId, day, settings, levels);
  const { entries } = await loadCandidates(userId, day, settings, cardsIn(plan.tonight));
  return { settings, plan: { ...plan, tonight: stepsLeft(plan.tonight, entries, day) } };
}

/** The next step with cards counts all that the review asks, such as a card that was made after the evening began. */
async function asReviewed(userId: string, day: LocalDay, steps: readonly StepNow[]): Promise<readonly StepNow[]> {
  const next = steps.find((step) => isOpen(step) && step.cardsLeft.length > 0);
  const cardsLeft = next ? (await loadDeck(userId, day)).cards.map(({ card }) => card.id) : [];
  return steps.map((step) => (step === next && cardsLeft.length > 0 ? { ...step, cardsLeft } : step));
}

export async function loadTonight(
  userId: string,
  now: number,
  day: LocalDay,
  levels: readonly NamedLevel[],
): Promise<Tonight> {
  const running = await eveningNow(userId, day);
  const { settings, plan } = await planTonight(userId, now, day, levels, running);
  const evening = {
    date: day.date,
    steps: await asReviewed(userId, day, running?.steps ?? plan.tonight.map(notBegun)),
  };
  const isOver = isAllOver(running);
  const more = isOver && { date: day.date, steps: [...running.steps, ...plan.tonight.map(notBegun)] };
  const next = isOver ? await loadPlan(userId, day.end, dayAfter(day), levels) : null;
  return {
    settings,
    plan,
    evening: shownEvening(evening, day, levels),
    begun: running !== null,
    more: more && plan.tonight.length > 0 ? shownEvening(more, day, levels) : null,
    tomorrow: next?.plan ?? null,
  };
}

export async function runningEvening(
  userId: string,
  day: Day,
  levels: readonly NamedLevel[],
): Promise<ShownEvening | null> {
  const running = await eveningNow(userId, day);
  return running && shownEvening(running, day, levels);
}

/** Begins tonight's planned evening, continues it, or adds steps when it is over. */
export async function startTonight(
  userId: string,
  now: number,
  day: LocalDay,
  levels: readonly NamedLevel[],
): Promise<ShownEvening> {
  const { plan } = await planTonight(userId, now, day, levels, await eveningNow(userId, day));
  await beginEvening(userId, day, plan.tonight, now);
  const running = await runningEvening(userId, day, levels);
  return running ?? { date: day.date, ends: day.end, steps: [] };
}

function idsOf(step: Step): readonly string[] {
  if (step.kind === 'lesson') return [step.slug];
  if (step.kind === 'answer') return [step.question];
  return step.kind === 'level' ? [step.level] : [];
}

/** Fewer minutes are not worth an evening. */
const minMinutes = 5;

/**
 * Applies changed settings to an evening that was begun: finished steps stay, and the remaining minutes are planned
 * again. An evening that is over continues only if the learner asked for more minutes.
 */
export async function replanTonight(
  userId: string,
  now: number,
  day: LocalDay,
  levels: readonly NamedLevel[],
  { hasMoreMinutes = false }: { readonly hasMoreMinutes?: boolean } = {},
): Promise<void> {
  const [running, settings] = await Promise.all([eveningNow(userId, day), findSettings(userId)]);
  if (!settings || !running || (isAllOver(running) && !hasMoreMinutes)) return;
  const spent = running.steps.reduce(
    (sum, { step, state, done }) => sum + (state === 'moved' ? 0 : done) * step.minutes,
    0,
  );
  const left = Math.round(settings.minutes - spent);
  const without = running.steps.flatMap(({ step, state }) => (state === 'moved' ? idsOf(step) : []));
  const { plan } = await loadPlan(userId, now, day, levels, { minutes: Math.max(left, minMinutes), without });
  const isReplaced = await replaceOpenSteps(userId, day, running, left < minMinutes ? [] : plan.tonight, now);
  if (!isReplaced) await replanTonight(userId, now, day, levels, { hasMoreMinutes });
}

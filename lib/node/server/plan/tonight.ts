// Tonight for one learner: the steps of the plan, or of the evening they have begun, with the texts and links that a
// page needs.
import 'server-only';
import { essentialChapters } from '#content/path.ts';
import { defaultDepth } from '#lib/cards/depth.ts';
import { addDays, type Day, dayAt, type LocalDay } from '#lib/day.ts';
import { transact } from '#lib/node/store/database.ts';
import { type StoredSettings, savePromise } from '#lib/node/store/plans.ts';
import { isImminent } from '#lib/plan/dates.ts';
import { type EveningNow, isOpen, type StepNow } from '#lib/plan/evening-now.ts';
import { minutesOf } from '#lib/plan/minutes.ts';
import { minutesToSave, type OfferedMinutes } from '#lib/plan/planner/cuts.ts';
import { planFor } from '#lib/plan/planner/plan.ts';
import { sittingsOffered } from '#lib/plan/settings.ts';
import type { OfferedSitting, ShownEvening, ShownStep } from '#lib/plan/shown.ts';
import { cardsIn, type Evening, hasCuts, lessonsIn, type Plan, type Step } from '#lib/plan/types.ts';
import { readSettings } from '../request/reads.ts';
import { loadCandidates } from './candidates.ts';
import { readDayPlan, stepsLeft } from './day-plan.ts';
import { withEarlierQuestions } from './earlier-questions.ts';
import { beginEvening, eveningNow, replaceOpenSteps } from './evenings.ts';
import { finishedEvenings } from './history.ts';
import { type LoadedPlan, loadPlan, loadProgress } from './plan.ts';
import { withReadingProgress } from './reading-progress.ts';
import { shownEvening } from './shown-evening.ts';

const notBegun = (step: Step): StepNow => ({
  step,
  state: 'open',
  done: 0,
  cardsLeft: step.kind === 'cards' ? step.cards : [],
});

export type Tonight = {
  /** Null until the learner has chosen settings. */
  readonly settings: StoredSettings | null;
  readonly plan: Plan;
  readonly evening: ShownEvening;
  /** The steps of `evening` that were not put off. */
  readonly steps: readonly Step[];
  /** Whether the evening was begun. Then its steps stay, even if the plan changes. */
  readonly begun: boolean;
  /** The evening with more steps, for a learner who has finished it and wants to go on; else null. */
  readonly more: ShownEvening | null;
  /** Tomorrow's plan, once all steps of tonight are over; else null. */
  readonly tomorrow: Plan | null;
  /** Searches for the minutes that save what the coming evenings cut. See `OfferedMinutes`. */
  readonly findOffer: () => OfferedMinutes;
};

/** Fewer minutes are not worth offering after an evening. */
const minMore = 3;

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

const isAllOver = (running: EveningNow | null): boolean => running !== null && !running.steps.some(isOpen);

/** What is left of the day's plan; for an evening that is over, what could be added to it. */
async function planTonight(
  userId: string,
  now: number,
  day: LocalDay,
  running: EveningNow | null,
): Promise<LoadedPlan> {
  if (isAllOver(running)) return loadPlan(userId, now, day, { isExtra: true });
  if (running) {
    const open = running.steps.filter(isOpen).map(({ step }) => step);
    const { plan, ...loaded } = await loadPlan(userId, now, day, { open, minutes: 0 });
    return { ...loaded, plan: { ...plan, tonight: open } };
  }
  const settings = await readSettings(userId);
  const { plan, planWith } = await readDayPlan(userId, day, settings);
  const { entries } = await loadCandidates(userId, day, settings, cardsIn(plan.tonight));
  return { settings, planWith, plan: { ...plan, tonight: stepsLeft(plan.tonight, entries, day) } };
}

export async function loadTonight(userId: string, now: number, day: LocalDay): Promise<Tonight> {
  const running = await eveningNow(userId, day);
  const loaded = await planTonight(userId, now, day, running);
  const { settings, plan } = loaded;
  const evening = {
    date: day.date,
    steps: await withReadingProgress(userId, running?.steps ?? plan.tonight.map(notBegun)),
  };
  const isOver = isAllOver(running);
  const more = isOver && running && { date: day.date, steps: [...running.steps, ...plan.tonight.map(notBegun)] };
  const next = isOver ? await loadPlan(userId, day.end, dayAfter(day)) : null;
  const shown = shownEvening(evening, day);
  return {
    settings,
    plan,
    // “Continue” may open on that very question, before the page has asked for the evening.
    evening: running ? await withEarlierQuestions(userId, shown, running.startedAt) : shown,
    steps: evening.steps.flatMap(({ step, state }) => (state === 'moved' ? [] : step)),
    begun: running !== null,
    more: more && minutesOf(plan.tonight) >= minMore ? shownEvening(more, day) : null,
    tomorrow: next?.plan ?? null,
    findOffer: () => (running && plan.later.length === 0 ? undefined : offerOf(next ?? loaded)),
  };
}

const offerOf = ({ settings, plan, planWith }: LoadedPlan): OfferedMinutes =>
  settings && !plan.isSitting && hasCuts(plan.leftOut)
    ? minutesToSave(settings.minutes, plan.leftOut, planWith)
    : undefined;

export type WholePlan = Pick<Plan, 'leftOut'> & Readonly<Record<'finished' | 'coming', readonly Evening[]>>;

/** The chapters whose cores wait for the morning of the interview. Once that is planned, nothing counts as left out. */
export function morningLessonsOf({ settings, evening, plan, tomorrow }: Tonight): readonly string[] {
  if (tomorrow && addDays(evening.date, 1) === settings?.interview) return lessonsIn(tomorrow.tonight);
  return (tomorrow ?? plan).leftOut.lessons.filter((slug) => essentialChapters.includes(slug));
}

/** Every evening of the plan. Tonight is among the finished ones once all its steps are over. */
export async function wholePlan(userId: string, settings: StoredSettings, tonight: Tonight): Promise<WholePlan> {
  const { evening, steps, plan, tomorrow } = tonight;
  const before = await finishedEvenings(userId, settings, evening.date);
  const today = { date: evening.date, steps };
  if (!tomorrow) return { finished: before, coming: [today, ...plan.later], leftOut: plan.leftOut };
  const coming = [{ date: addDays(evening.date, 1), steps: tomorrow.tonight }, ...tomorrow.later];
  return {
    finished: steps.length > 0 && today.date !== settings.interview ? [...before, today] : before,
    coming: coming.filter(({ date }) => settings.interview === null || date < settings.interview),
    leftOut: tomorrow.leftOut,
  };
}

/** The sittings that this learner would get if their interview were tomorrow. */
export async function offeredSittings(userId: string, now: number, day: LocalDay): Promise<readonly OfferedSitting[]> {
  const progress = { ...(await loadProgress(userId, now, day)), startedOn: day.date };
  const settings = { interview: addDays(day.date, 1), level: (await readSettings(userId))?.level ?? defaultDepth };
  return sittingsOffered.map((minutes) => {
    const steps = planFor(progress, { ...settings, minutes }).tonight.map(notBegun);
    return { minutes, evening: shownEvening({ date: day.date, steps }, day) };
  });
}

/** Where a sitting's step for its misses leads. Without a miss that is the step after it, or home. */
export async function missesHref(userId: string, day: Day): Promise<string> {
  const running = await eveningNow(userId, day);
  const at = running?.steps.findLastIndex(({ step }) => step.kind === 'cards' && step.isMisses) ?? -1;
  if (!running || at < 0 || running.steps[at]!.cardsLeft.length > 0) return '/review';
  return shownEvening(running, day).steps[at + 1]?.href ?? '/';
}

export async function runningEvening(userId: string, day: Day): Promise<ShownEvening | null> {
  const running = await eveningNow(userId, day);
  return running && shownEvening(running, day);
}

async function storePromise(userId: string, { promise }: Plan): Promise<void> {
  if (promise) await transact(userId, (tx) => savePromise(tx, promise));
}

/** Begins tonight's planned evening, continues it, or adds steps when it is over and it `mayAdd`. */
export async function startTonight(
  userId: string,
  now: number,
  day: LocalDay,
  { mayAdd = true }: { readonly mayAdd?: boolean } = {},
): Promise<ShownEvening> {
  const begun = await eveningNow(userId, day);
  if (begun && (!mayAdd || begun.steps.some(isOpen))) return shownEvening(begun, day);
  const { plan } = await planTonight(userId, now, day, begun);
  await beginEvening(userId, day, plan.tonight, now);
  if (!begun) await storePromise(userId, plan);
  const running = await runningEvening(userId, day);
  return running ?? { date: day.date, ends: day.end, steps: [] };
}

const minutesSpent = (steps: readonly StepNow[]): number =>
  steps.reduce((sum, { step, state, done }) => sum + (state === 'moved' ? 0 : done) * step.minutes, 0);

/** The minutes of this day's evening that a change of the plan cannot plan again. */
export async function minutesTaken(userId: string, day: Day): Promise<number> {
  const steps = (await eveningNow(userId, day))?.steps ?? [];
  return Math.round(minutesSpent(steps) + minutesOf(steps.flatMap(({ step, isUnderWay }) => (isUnderWay ? step : []))));
}

/** Fewer minutes are not worth an evening. */
const minMinutes = 5;

/**
 * Applies changed settings to an evening that was begun: finished steps stay, and the remaining minutes are planned
 * again. An evening that is over continues only if the learner asked for more minutes. A sitting has all its
 * minutes from now on, whatever the evening had before.
 */
export async function replanTonight(
  userId: string,
  now: number,
  day: LocalDay,
  { hasMoreMinutes = false }: { readonly hasMoreMinutes?: boolean } = {},
): Promise<void> {
  const [running, settings] = await Promise.all([eveningNow(userId, day), readSettings(userId)]);
  if (!settings || !running) return;
  const isSitting = isImminent(settings.interview, day.date);
  if (isAllOver(running) && !hasMoreMinutes && !isSitting) return;
  const before = isSitting ? [] : running.steps;
  const spent = minutesSpent(before);
  // The planner takes these for answered, and would leave them out.
  const underWay = running.steps.flatMap(({ step, isUnderWay }) => (isUnderWay ? step : []));
  const left = Math.round(settings.minutes - spent - minutesOf(underWay));
  const moved = before.flatMap(({ step, state }) => (state === 'moved' ? step : []));
  const { plan } = await loadPlan(userId, now, day, {
    minutes: Math.max(left, minMinutes),
    moved: [...moved, ...underWay],
  });
  const instead = [...underWay, ...(left < minMinutes ? [] : plan.tonight)];
  const isReplaced = await replaceOpenSteps(userId, day, running, instead, now);
  if (!isReplaced) await replanTonight(userId, now, day, { hasMoreMinutes });
  // This plan has left out the steps that were put off, and tomorrow's must be free to take them.
  else if (moved.length === 0 && left >= minMinutes) await storePromise(userId, plan);
}

/** Callers of the route know a lesson by its planned id and passages, also after its text has moved. */
export async function eveningAsPlanned(userId: string, day: Day): Promise<ShownEvening | null> {
  const running = await eveningNow(userId, day);
  if (!running) return null;
  const evening = await withEarlierQuestions(userId, shownEvening(running, day), running.startedAt);
  const steps = evening.steps.map((step, at): ShownStep => {
    const { planned } = running.steps[at]!;
    if (!planned) return step;
    const { id, passages } = step;
    const isSame = planned.slug === id && planned.passages.join() === passages?.join();
    return isSame ? step : { ...step, id: planned.slug, passages: planned.passages, moved: { id, passages } };
  });
  return { ...evening, steps };
}

// Tonight for one learner: the steps of the plan, or of the evening they have begun, with the texts and links that a page needs.
import 'server-only';
import { lessonBySlug } from '#lib/node/content/lessons.ts';
import { questionById } from '#lib/node/content/questions.ts';
import { cardsOf } from '#lib/study/card.ts';
import { type Day, dayAt, type LocalDay } from '#lib/study/day.ts';
import type { ShownEvening, ShownStep } from '#lib/study/plan/shown.ts';
import type { OpenLevel, Plan, Step, Weakness } from '#lib/study/plan/types.ts';
import { beginEvening, type EveningNow, eveningNow, isOpen, replaceOpenSteps, type StepNow } from './evenings.ts';
import { planOf, type StoredSettings, settingsOf } from './plan.ts';

/** A level of “Break it” with its title. The caller passes these, because this folder may not import `content`. */
export type NamedLevel = OpenLevel & { readonly title: string };

const whyAgain: Readonly<Record<Weakness, string>> = {
  mistake: 'Your last answer had a mistake.',
  'few-points': 'Your last answer missed key points.',
};

/** For a lesson or tonight's part of it: before and after the step is done. */
const verbs = { begin: ['Begin', 'Began'], finish: ['Finish', 'Finished'], read: ['Read', 'Read'] } as const;

function shownStep({ step, state, done, cardsLeft, isGood }: StepNow, levels: readonly NamedLevel[]): ShownStep {
  const common = { state, done, minutes: step.minutes, until: null, isLearnt: false };
  const isDone = state === 'done';
  if (step.kind === 'cards') {
    const count = state === 'open' ? cardsLeft.length : step.cards.length;
    const title = isDone ? `Recalled ${cardsOf(count)}` : `Recall ${cardsOf(count)}`;
    return { ...common, kind: 'cards', id: '', title, name: 'Cards', about: '', href: '/review' };
  }
  if (step.kind === 'answer') {
    const question = questionById(step.question);
    return {
      ...common,
      kind: 'answer',
      id: step.question,
      title: isDone ? 'Answered aloud' : step.weakness ? 'Answer again' : 'Answer aloud',
      name: 'Answer aloud',
      about: question?.asks ?? '',
      href: question ? `/practice/${question.id}` : '/practice',
      isLearnt: isGood,
      ...(step.weakness ? { why: whyAgain[step.weakness] } : {}),
    };
  }
  if (step.kind === 'level') {
    const title = levels.find(({ id }) => id === step.level)?.title ?? 'a lock';
    const href = `/demos/break/${step.level}`;
    return { ...common, kind: 'level', id: step.level, title: `Break “${title}”`, name: title, about: '', href };
  }
  const lesson = lessonBySlug(step.slug);
  const title = lesson?.title ?? step.slug;
  const verb = verbs[step.until ? 'begin' : step.from ? 'finish' : 'read'][isDone ? 1 : 0];
  const href = `/lessons/${step.slug}${step.from ? `#${step.from}` : ''}`;
  return {
    ...common,
    kind: 'lesson',
    id: step.slug,
    title: `${verb} “${title}”`,
    name: title,
    about: lesson?.question ?? '',
    href,
    until: step.until,
    isLearnt: isDone && step.until === null,
  };
}

function shownEvening(evening: EveningNow, day: Day, levels: readonly NamedLevel[]): ShownEvening {
  return { date: evening.date, ends: day.end, steps: evening.steps.map((step) => shownStep(step, levels)) };
}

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

export async function tonightOf(
  userId: string,
  now: number,
  day: LocalDay,
  levels: readonly NamedLevel[],
): Promise<Tonight> {
  const [{ settings, plan }, running] = await Promise.all([planOf(userId, now, day, levels), eveningNow(userId, day)]);
  const evening = running ?? { date: day.date, steps: plan.tonight.map(notBegun) };
  const isOver = isAllOver(running);
  const more = isOver && { date: day.date, steps: [...running.steps, ...plan.tonight.map(notBegun)] };
  const next = isOver ? await planOf(userId, day.end, dayAfter(day), levels) : null;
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
  const { plan } = await planOf(userId, now, day, levels);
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
const leastMinutes = 5;

/**
 * Applies changed settings to an evening that was begun: finished steps stay, and the remaining minutes are planned again. An evening that
 * is over continues only if the learner asked for more minutes.
 */
export async function replanTonight(
  userId: string,
  now: number,
  day: LocalDay,
  levels: readonly NamedLevel[],
  { hasMoreMinutes = false }: { readonly hasMoreMinutes?: boolean } = {},
): Promise<void> {
  const [running, settings] = await Promise.all([eveningNow(userId, day), settingsOf(userId)]);
  if (!settings || !running || (isAllOver(running) && !hasMoreMinutes)) return;
  const spent = running.steps.reduce(
    (sum, { step, state, done }) => sum + (state === 'moved' ? 0 : done) * step.minutes,
    0,
  );
  const left = Math.round(settings.minutes - spent);
  const without = running.steps.flatMap(({ step, state }) => (state === 'moved' ? idsOf(step) : []));
  const { plan } = await planOf(userId, now, day, levels, { minutes: Math.max(left, leastMinutes), without });
  await replaceOpenSteps(userId, running, left < leastMinutes ? [] : plan.tonight);
}

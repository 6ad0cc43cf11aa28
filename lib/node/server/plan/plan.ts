// A learner's settings and the plan computed from them and their progress. The plan itself is not stored, so a missed
// or an extra evening needs no repair.
import 'server-only';
import type { Depth } from '#lib/cards/card.ts';
import { defaultDepth, isBeyond } from '#lib/cards/depth.ts';
import { isBegunToday } from '#lib/cards/schedule/share.ts';
import type { LocalDay } from '#lib/day.ts';
import { type Lesson, sectionOf } from '#lib/node/course/lessons.ts';
import { pathLessons } from '#lib/node/course/path.ts';
import { transact } from '#lib/node/store/database.ts';
import { listEvenings, type StoredEvening } from '#lib/node/store/evenings.ts';
import { findLessonsRead } from '#lib/node/store/lessons-read.ts';
import { listLevelsWon } from '#lib/node/store/level-results.ts';
import type { StoredSettings } from '#lib/node/store/plans.ts';
import { findSettings, saveSettings } from '#lib/node/store/plans.ts';
import { planCards } from '#lib/plan/plan-cards.ts';
import { type Progress, planFor } from '#lib/plan/progress.ts';
import { defaultMinutes, type OpenLesson, type OpenLevel, type Plan } from '#lib/plan/types.ts';
import { practiceQuestions } from './answer-strength.ts';
import { type Candidates, loadCandidates } from './candidates.ts';

export function storeSettings(userId: string, settings: StoredSettings, now: number): Promise<void> {
  return transact(userId, (tx) => saveSettings(tx, settings, now));
}

/** The unread sections of a lesson after the heading at which the learner stopped. */
function openLesson(lesson: Lesson, level: Depth, stoppedAt: string | undefined): OpenLesson {
  const anchor = stoppedAt === undefined ? null : sectionOf(lesson, stoppedAt);
  const from = lesson.sections.findIndex((section) => section.from === anchor);
  // If the course no longer has this heading, the lesson starts from its beginning.
  const sections = lesson.sections.slice(Math.max(0, from));
  return {
    slug: lesson.slug,
    sections: sections.map((section) => ({ from: section.from, minutes: section.minutes[level] })),
    cards: lesson.cards.filter((card) => !isBeyond(card.depth, level)).map(({ id }) => id),
  };
}

/** The heading at which the learner last stopped in each lesson, from the finished evenings. */
function stopsIn(evenings: readonly StoredEvening[]): ReadonlyMap<string, string> {
  const done = evenings.flatMap(({ steps }) => steps.filter((step) => step.outcome === 'done'));
  return new Map(done.flatMap((step) => (step.kind === 'lesson' && step.until ? [[step.slug, step.until]] : [])));
}

/** `levels` are those of “Break it”, in order. `deck` replaces the cards as they are now. */
export async function loadProgress(
  userId: string,
  now: number,
  today: LocalDay,
  {
    kept = [],
    levels = [],
    deck,
  }: { kept?: readonly string[]; levels?: readonly OpenLevel[]; deck?: Candidates | undefined },
): Promise<Progress> {
  const { entries, learner } = deck ?? (await loadCandidates(userId, today, await findSettings(userId)));
  const [isRead, evenings, questions, won] = await Promise.all([
    findLessonsRead(userId),
    listEvenings(userId),
    practiceQuestions(userId, today.zone),
    listLevelsWon(userId),
  ]);
  const isWon = new Set(won.map(({ level }) => level));
  const stops = stopsIn(evenings);
  const open = keptFirst(
    pathLessons().filter(({ slug }) => !isRead.has(slug)),
    ({ slug }) => kept.includes(slug),
  );
  const at = (level: Depth) => open.map((lesson) => openLesson(lesson, level, stops.get(lesson.slug)));
  return {
    now,
    today,
    begunToday: entries.filter((entry) => isBegunToday(entry, today)).length,
    hasRead: stops.size > 0 || pathLessons().some(({ slug }) => isRead.has(slug)),
    lessonsAt: { mid: at('mid'), senior: at('senior'), staff: at('staff') },
    questions: keptFirst(questions, ({ id }) => kept.includes(id)),
    levels: levels.filter(({ id }) => !isWon.has(id)),
    cards: planCards(entries, learner, today),
  };
}

function keptFirst<T>(list: readonly T[], isKept: (item: T) => boolean): readonly T[] {
  return [...list.filter(isKept), ...list.filter((item) => !isKept(item))];
}

/**
 * The current plan; without settings, one without a date. For the rest of an evening, pass the minutes left and the
 * lessons and questions that were postponed.
 */
export async function loadPlan(
  userId: string,
  now: number,
  today: LocalDay,
  levels: readonly OpenLevel[] = [],
  {
    minutes,
    without = [],
    deck,
  }: { readonly deck?: Candidates; readonly minutes?: number; readonly without?: readonly string[] } = {},
): Promise<{ readonly settings: StoredSettings | null; readonly plan: Plan }> {
  const settings = await findSettings(userId);
  const all = await loadProgress(userId, now, today, { kept: settings?.kept ?? [], levels, deck });
  const isOn = (id: string) => !without.includes(id);
  const at = (level: Depth) => all.lessonsAt[level].filter(({ slug }) => isOn(slug));
  const progress = {
    ...all,
    lessonsAt: { mid: at('mid'), senior: at('senior'), staff: at('staff') },
    questions: all.questions.filter(({ id }) => isOn(id)),
    levels: all.levels.filter(({ id }) => isOn(id)),
  };
  const wanted = settings ?? { interview: null, minutes: defaultMinutes, level: defaultDepth };
  return { settings, plan: planFor(progress, { ...wanted, minutes: minutes ?? wanted.minutes }) };
}

// A learner's settings and the plan computed from them and their progress. The plan itself is not stored, so a missed or an extra evening
// needs no repair.
import 'server-only';
import { type Depth, depths } from '#lib/cards/card.ts';
import { defaultDepth, isBeyond } from '#lib/cards/depth.ts';
import { isBegunToday } from '#lib/cards/schedule/share.ts';
import { isDate, isZone, type LocalDay } from '#lib/day.ts';
import { type Lesson, sectionOf } from '#lib/node/course/lessons.ts';
import { pathLessons } from '#lib/node/course/path.ts';
import { planCards } from '#lib/plan/plan-cards.ts';
import { type Progress, planFor } from '#lib/plan/progress.ts';
import { defaultMinutes, type OpenLesson, type OpenLevel, type Plan, type Settings } from '#lib/plan/types.ts';
import { database, type Transaction } from '../db.ts';
import { reader } from '../reader.ts';
import { practiceQuestions } from './answer-strength.ts';
import { type Candidates, candidatesOf } from './candidates.ts';
import { eveningsOf, type StoredEvening } from './evenings.ts';

export type StoredSettings = Settings & {
  readonly zone: string;
  /** Lessons and practice questions that the learner wants to keep, whatever else the plan leaves out. */
  readonly kept: readonly string[];
};

/** The saved settings; null if the learner has not chosen any. */
export async function settingsOf(userId: string): Promise<StoredSettings | null> {
  const sql = 'SELECT interview, minutes, level, zone, kept FROM Plan WHERE userId = :userId';
  const [row] = (await reader())<[string | null, number, string, string, string]>(sql, { userId });
  if (!row) return null;
  const [interview, minutes, level, zone, kept] = row;
  return {
    interview: interview !== null && isDate(interview) ? interview : null,
    minutes,
    level: depths.find((depth) => depth === level) ?? defaultDepth,
    zone: isZone(zone) ? zone : 'UTC',
    kept: JSON.parse(kept) as readonly string[],
  };
}

export async function storeSettings(userId: string, settings: StoredSettings, now: number): Promise<void> {
  const db = await database();
  const { interview, minutes, level, zone, kept } = settings;
  const row = { interview, minutes, level, zone, kept: JSON.stringify(kept), changedAt: new Date(now) };
  await db.plan.upsert({ where: { userId }, create: { userId, ...row }, update: row });
}

/** Moves a guest's plan to the account they sign in to, unless that account has a plan and evenings of its own. */
export async function carryPlan(transaction: Transaction, guestId: string, accountId: string): Promise<void> {
  if (!(await transaction.plan.findUnique({ where: { userId: accountId } }))) {
    await transaction.plan.updateMany({ where: { userId: guestId }, data: { userId: accountId } });
  }
  const own = await transaction.evening.findMany({ where: { userId: accountId }, select: { date: true } });
  const where = { userId: guestId, date: { notIn: own.map(({ date }) => date) } };
  await transaction.evening.updateMany({ where, data: { userId: accountId } });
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
export async function progressOf(
  userId: string,
  now: number,
  today: LocalDay,
  {
    kept = [],
    levels = [],
    deck,
  }: { kept?: readonly string[]; levels?: readonly OpenLevel[]; deck?: Candidates | undefined },
): Promise<Progress> {
  const db = await database();
  const { entries, learner } = deck ?? (await candidatesOf(userId, today, await settingsOf(userId)));
  const [read, evenings, questions, won] = await Promise.all([
    db.lessonRead.findMany({ where: { userId }, select: { slug: true } }),
    eveningsOf(userId),
    practiceQuestions(userId, today.zone),
    db.levelResult.findMany({ where: { userId }, select: { levelId: true } }),
  ]);
  const isRead = new Set(read.map(({ slug }) => slug));
  const isWon = new Set(won.map(({ levelId }) => levelId));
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
 * The current plan; without settings, one without a date. For the rest of an evening, pass the minutes left and the lessons and questions
 * that were postponed.
 */
export async function planOf(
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
  const settings = await settingsOf(userId);
  const all = await progressOf(userId, now, today, { kept: settings?.kept ?? [], levels, deck });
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

// Loads what shows how ready a learner is: their cards, newest answers, practice attempts and the lessons they have read.
import 'server-only';
import { defaultDepth } from '#lib/cards/depth.ts';
import { eventToUndo } from '#lib/cards/schedule/fold.ts';
import type { LocalDay } from '#lib/day.ts';
import {
  type CardDone,
  type Course,
  type Done,
  interviewMorning,
  type Readiness,
  readiness,
} from '#lib/plan/readiness.ts';
import { eventOf } from '../cards/card-rows.ts';
import { courseStates } from '../cards/card-states.ts';
import { type Database, database } from '../db.ts';
import { dueCount } from '../plan/due-cards.ts';
import { settingsOf } from '../plan/plan.ts';
import { reader } from '../reader.ts';

export type ReadinessNow = Readiness & {
  /** The date of the interview for which recall is predicted; null to predict it for now. */
  readonly interview: string | null;
};

export async function readinessOf(userId: string, course: Course, now: number, day: LocalDay): Promise<ReadinessNow> {
  const db = await database();
  const [settings, cards, answers, said, read, due] = await Promise.all([
    settingsOf(userId),
    cardsDone(db, userId),
    newestAnswers(db, userId),
    newestSaid(db, userId),
    db.lessonRead.findMany({ where: { userId }, select: { slug: true } }),
    dueCount(userId, day),
  ]);
  const morning = interviewMorning(settings?.interview ?? null, day, now);
  const done = { cards, answers, said, read: new Set(read.map(({ slug }) => slug)), due, planned: morning !== null };
  const level = settings?.level ?? defaultDepth;
  return {
    ...readiness(course, done, { level, day, when: morning ?? now }),
    interview: morning === null ? null : (settings?.interview ?? null),
  };
}

async function cardsDone(db: Database, userId: string): Promise<ReadonlyMap<string, CardDone>> {
  const states = [...courseStates(await reader(), userId)];
  // A card in review state was known at the last review. For a card that is being learned, only the log can tell.
  const learning = states
    .filter(([, { memory }]) => memory.state === 1 || memory.state === 3)
    .map(([cardId]) => cardId);
  const log = await db.reviewLog.findMany({
    where: { userId, cardId: { in: learning } },
    orderBy: { version: 'asc' },
  });
  const failed = new Set(
    learning.filter((cardId) => {
      // Adding a card or setting it aside does not show whether it was known.
      const grades = log.filter((row) => row.cardId === cardId && (row.kind === 'grade' || row.kind === 'undo'));
      const last = eventToUndo(grades.map(eventOf));
      return grades.find(({ id }) => id === last)?.grade === 1;
    }),
  );
  return new Map(
    states.map(([cardId, { memory, aside }]) => [
      cardId,
      { memory, knew: memory.reps > 0 && !failed.has(cardId), aside },
    ]),
  );
}

async function newestAnswers(db: Database, userId: string): Promise<Done['answers']> {
  const rows = await db.quizAnswer.findMany({
    where: { userId },
    orderBy: [{ at: 'asc' }, { id: 'asc' }],
    select: { quizId: true, correct: true, at: true },
  });
  return new Map(rows.map(({ quizId, correct, at }) => [quizId, { correct, at: at.getTime() }]));
}

/** For each question the newest attempt that was heard or ticked, or the newest attempt if none was. */
async function newestSaid(db: Database, userId: string): Promise<Done['said']> {
  const rows = await db.attempt.findMany({
    where: { userId },
    orderBy: [{ createdAt: 'asc' }, { id: 'asc' }],
    select: { questionId: true, ticked: true, mistakes: true, createdAt: true },
  });
  const found = new Map<string, { points: number; at: number }>();
  for (const { questionId, ticked, mistakes, createdAt } of rows) {
    const points = (JSON.parse(ticked) as number[]).length;
    const before = found.get(questionId);
    const isJudged = mistakes !== null || points > 0;
    if (isJudged || !before || before.points === 0) found.set(questionId, { points, at: createdAt.getTime() });
  }
  return found;
}

// Evenings that a learner has begun. The steps are stored as planned; their progress is computed from what the learner has done since, such
// as grading a card or reading a lesson. So work outside the plan counts too.
import 'server-only';
import { z } from 'zod';
import { isOwnId } from '#lib/cards/card.ts';
import { isFinished } from '#lib/cards/schedule/review.ts';
import type { Day } from '#lib/day.ts';
import { cardById } from '#lib/node/course/cards.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { weaknessOf } from '#lib/plan/question-choice.ts';
import { cardsIn, type Step, weaknesses } from '#lib/plan/types.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { statesOf, unstarted } from '../cards/card-states.ts';
import { lessonsRead } from '../cards/deck.ts';
import { ownAmong } from '../cards/shortlist.ts';
import { database } from '../db.ts';
import { storeReading } from '../lessons/reading.ts';
import { isUnfinishedRow } from '../practice/attempts.ts';
import { type Read, reader, storedTime } from '../reader.ts';
import { strengthOf } from './answer-strength.ts';
import { depthOf } from './depth.ts';

export type Outcome = 'done' | 'moved';
/** `moved`: postponed to another evening. Without an outcome, the learner's progress decides. */
type StoredStep = Step & { readonly outcome?: Outcome | undefined };

export type StoredEvening = {
  readonly date: string;
  readonly startedAt: number;
  readonly steps: readonly StoredStep[];
};

const text = z.string().max(100);
const common = { minutes: z.number().nonnegative(), outcome: z.enum(['done', 'moved']).optional() };
const stepSchema = z.discriminatedUnion('kind', [
  z.object({ ...common, kind: z.literal('cards'), cards: z.array(text) }),
  z.object({ ...common, kind: z.literal('lesson'), slug: text, from: text.nullable(), until: text.nullable() }),
  z.object({ ...common, kind: z.literal('answer'), question: text, weakness: z.enum(weaknesses).optional() }),
  z.object({ ...common, kind: z.literal('level'), level: text }),
]);
const stepsSchema = z.array(stepSchema);

type Row = { readonly date: string; readonly steps: string; readonly startedAt: Date };

function fromRow({ date, steps, startedAt }: Row): StoredEvening {
  return { date, startedAt: startedAt.getTime(), steps: stepsSchema.parse(JSON.parse(steps)) };
}

const columns = { date: true, steps: true, startedAt: true } as const;

export async function eveningsOf(userId: string): Promise<readonly StoredEvening[]> {
  const db = await database();
  const rows = await db.evening.findMany({ where: { userId }, orderBy: { date: 'asc' }, select: columns });
  return rows.map(fromRow);
}

export type StepNow = {
  readonly step: StoredStep;
  readonly state: 'open' | Outcome;
  /** The finished part, from 0 to 1. */
  readonly done: number;
  /** For a step with cards: the cards still to be asked tonight. */
  readonly cardsLeft: readonly string[];
  /** For an answer: whether the learner gave one tonight that was not weak. */
  readonly isGood: boolean;
};

export type EveningNow = { readonly date: string; readonly startedAt: number; readonly steps: readonly StepNow[] };

/** Most visits to the review come before the first answer, and need not load any. */
async function answersSince(read: Read, userId: string, since: number): Promise<readonly Attempt[]> {
  const any = 'SELECT 1 FROM Attempt WHERE userId = :userId AND createdAt >= :since LIMIT 1';
  if (read(any, { userId, since: storedTime(since) }).length === 0) return [];
  const where = { userId, createdAt: { gte: new Date(since) } };
  return (await database()).attempt.findMany({ where, orderBy: { createdAt: 'asc' } });
}

/** The evening of this day with its progress; null if it was not begun. */
export async function eveningNow(userId: string, day: Day): Promise<EveningNow | null> {
  const read = await reader();
  const sql = 'SELECT steps, startedAt FROM Evening WHERE userId = :userId AND date = :date';
  const [row] = read<[string, string]>(sql, { userId, date: day.date });
  if (!row) return null;
  const evening = fromRow({ date: day.date, steps: row[0], startedAt: new Date(row[1]) });
  const { startedAt } = evening;
  const wanted = cardsIn(evening.steps);
  const [cards, own] = [statesOf(read, userId, wanted), ownAmong(read, userId, wanted.filter(isOwnId))];
  const won = read<[string]>('SELECT levelId FROM LevelResult WHERE userId = :userId', { userId }).flat();
  const [said, level] = [await answersSince(read, userId, startedAt), await depthOf(userId)];
  /** Retired or deleted after the evening began. */
  const isGone = (id: string): boolean => (isOwnId(id) ? !own.includes(id) : !cardById(id));
  const isOver = (id: string): boolean => isFinished(cards.get(id) ?? unstarted, startedAt, day) || isGone(id);
  /** Unfinished cards that were asked once tonight. */
  const isHalfDone = (id: string): boolean => (cards.get(id)?.memory?.lastReview ?? 0) >= startedAt;
  const isDone = (step: StoredStep): boolean => {
    if (step.kind === 'cards') return step.cards.every(isOver);
    if (step.kind === 'lesson') return lessonsRead(read, userId).has(step.slug);
    if (step.kind === 'answer') {
      // An interview keeps its step open until it ends, or until the learner moves on.
      return said.some((one) => one.questionId === step.question && (step.outcome || !isUnfinishedRow(one)));
    }
    return won.includes(step.level);
  };
  return {
    date: evening.date,
    startedAt,
    steps: evening.steps.map((step): StepNow => {
      const state = isDone(step) ? 'done' : (step.outcome ?? 'open');
      const cardsLeft = step.kind === 'cards' ? step.cards.filter((id) => !isOver(id)) : [];
      const open = cardsLeft.length - cardsLeft.filter(isHalfDone).length / 2;
      const part = step.kind === 'cards' ? 1 - open / Math.max(1, step.cards.length) : 0;
      const answer =
        step.kind === 'answer' ? said.findLast(({ questionId }) => questionId === step.question) : undefined;
      const question = answer && questionById(answer.questionId);
      const isGood = answer && question ? !weaknessOf(strengthOf(question, answer, level)) : false;
      return { step, state, done: state === 'open' ? part : 1, cardsLeft, isGood };
    }),
  };
}

export const isOpen = ({ state }: StepNow): boolean => state === 'open';

/** Begins the evening of this day, or adds steps if all its steps are over. An evening with open steps stays as it is. */
export async function beginEvening(userId: string, day: Day, steps: readonly Step[], now: number): Promise<void> {
  const running = await eveningNow(userId, day);
  if (running?.steps.some(isOpen) || steps.length === 0) return;
  const db = await database();
  const key = { userId_date: { userId, date: day.date } };
  // Finished steps stay finished, even if the learner forgets a card before more steps are added.
  const before = (running?.steps ?? []).map(({ step, state }) => ({ ...step, outcome: state }));
  const row = { steps: JSON.stringify([...before, ...steps]), endedAt: null };
  await db.evening.upsert({
    where: key,
    create: { userId, date: day.date, startedAt: new Date(now), ...row },
    update: row,
  });
}

/** Ends a step. Repeating it changes nothing; a step that is not in the evening is refused. */
export async function endStep(
  userId: string,
  { date, at, outcome }: { readonly date: string; readonly at: number; readonly outcome: Outcome },
  now: number,
): Promise<{ readonly kind: 'saved' | 'no-such-step' }> {
  const db = await database();
  const key = { userId_date: { userId, date } };
  return db.$transaction(async (transaction) => {
    const row = await transaction.evening.findUnique({ where: key, select: columns });
    const steps = row ? fromRow(row).steps : [];
    if (!steps[at]) return { kind: 'no-such-step' };
    const next = steps.map((step, place) => (place === at ? { ...step, outcome: step.outcome ?? outcome } : step));
    const endedAt = next.every((step) => step.outcome) ? new Date(now) : null;
    await transaction.evening.update({ where: key, data: { steps: JSON.stringify(next), endedAt } });
    const step = steps[at];
    const isWhole = step.kind === 'lesson' && step.until === null;
    if (isWhole && outcome === 'done') await storeReading(transaction, userId, step.slug, new Date(now));
    return { kind: 'saved' };
  });
}

/** Replaces the open steps. An evening without finished steps is deleted and begins again. */
export async function replaceOpenSteps(
  userId: string,
  { date, steps }: EveningNow,
  instead: readonly Step[],
): Promise<void> {
  const db = await database();
  const over = steps.flatMap(({ step, state, done, cardsLeft }): readonly StoredStep[] => {
    if (state !== 'open') return [{ ...step, outcome: state }];
    if (step.kind !== 'cards') return [];
    const cards = step.cards.filter((id) => !cardsLeft.includes(id));
    return cards.length > 0 ? [{ ...step, cards, minutes: step.minutes * done, outcome: 'done' }] : [];
  });
  if (over.length > 0) {
    const data = { steps: JSON.stringify([...over, ...instead]) };
    await db.evening.updateMany({ where: { userId, date }, data });
  } else await db.evening.deleteMany({ where: { userId, date } });
}

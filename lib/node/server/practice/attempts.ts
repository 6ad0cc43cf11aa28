// Saves answers that were built with the template, and sums up a learner's attempts.
import 'server-only';
import { targetOf } from '#content/attacks.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { addAttempt, findAttempt, type ListedScore, listScores, updateAttempt } from '#lib/node/store/attempts.ts';
import { transact } from '#lib/node/store/database.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import type { Check } from '#lib/practice/attack/design.ts';
import type { Tried } from '#lib/practice/interview/help.ts';
import { subjectOf } from '#lib/practice/interview/interview.ts';
import { countedPoints, scoreOf } from '#lib/practice/interview/score.ts';
import { isAbove, type Level } from '#lib/practice/rubric.ts';
import type { Blanks } from '#lib/practice/template/template.ts';
import { untaughtPoints } from '../plan/taught.ts';
import { grade } from './grading.ts';
import { openInterview } from './open-attempt.ts';
import { bringPointCards } from './point-cards.ts';

type SaveResult =
  | { readonly kind: 'saved'; readonly id: string; readonly questionId: string }
  | { readonly kind: 'no-such-question' }
  /** This id belongs to another answer, which stays as it is. */
  | { readonly kind: 'id-taken' };

type TickResult = { readonly kind: 'saved' } | { readonly kind: 'no-such-attempt' };

/** A learner's results at one question. `best` counts the points of their level; null until there is one. */
export type QuestionResult = Tried & { readonly best: number | null };

/** Saves a filled template, and makes cards of its missed points. The client makes the `id`, so a repeat is safe. */
export async function storeAttempt(
  userId: string,
  input: { id: string; questionId: string; blanks: Blanks; seconds: number; beside?: Check },
  now: number,
): Promise<SaveResult> {
  const question = questionById(input.questionId);
  if (!question) return { kind: 'no-such-question' };
  const { id, blanks, seconds, beside = 'none' } = input;
  const answer = await grade('template', question.id, blanks);
  const score = scoreOf(question, answer);
  const attempt = {
    id,
    questionId: question.id,
    blanks,
    seconds,
    interview: null,
    at: new Date(now),
    paragraph: answer.text,
    ...score,
  };
  const missed = question.points.filter((_, at) => !score.ticked.includes(at)).map(({ id }) => id);
  const untaught = (await untaughtPoints(userId)).get(question.id) ?? [];
  const subject = subjectOf(question, targetOf(question.id));
  // Only an interview has a place for the untaught points, and for a check beside the lock.
  const interview =
    untaught.length > 0 || beside !== 'none'
      ? {
          ...(await openInterview(subject, { ...attempt, isSpoken: false }, await findDepth(userId), beside)),
          untaught,
        }
      : null;
  const forgotten = missed.filter((point) => !untaught.includes(point));
  return transact(userId, async (tx) => {
    if (!(await addAttempt(tx, { ...attempt, interview }))) return { kind: 'id-taken' };
    await bringPointCards(tx, question.id, forgotten, id, now);
    return { kind: 'saved', id, questionId: question.id };
  });
}

/** It had a mistake, or less than half of the points that counted. */
function isWeak({ questionId, ticked, mistakes, untaught }: ListedScore, level: Level): boolean {
  const question = questionById(questionId);
  const counted = question ? countedPoints(question, level, untaught) : [];
  const said = counted.filter((point) => ticked.some((at) => question?.points[at] === point));
  return (mistakes ?? 0) > 0 || said.length < counted.length / 2;
}

export function resultsOf(scores: readonly ListedScore[], level: Level): Readonly<Record<string, QuestionResult>> {
  const found: Record<string, QuestionResult> = {};
  for (const score of scores) {
    const { questionId, ticked, at, isMock, isSpoken } = score;
    const points = questionById(questionId)?.points ?? [];
    const own = points.filter((point, place) => ticked.includes(place) && !isAbove(point.level, level));
    const before = found[questionId];
    found[questionId] = {
      attempts: (before?.attempts ?? 0) + 1,
      best: Math.max(before?.best ?? 0, own.length) || null,
      last: at,
      help: isMock ? 'mock' : isSpoken ? 'words' : 'template',
      isWeak: isWeak(score, level),
    };
  }
  return found;
}

export async function resultsByQuestion(userId: string): Promise<Readonly<Record<string, QuestionResult>>> {
  return resultsOf(await listScores(userId), await findDepth(userId));
}

type Ticks = { readonly id: string; readonly questionId: string; readonly ticked: readonly number[] };

/** Ticks can still wait in a browser. They replace the points of an answer, and lost points become cards. */
export function storeTicks(userId: string, { id, questionId, ticked }: Ticks, now: number): Promise<TickResult> {
  return transact(userId, async (tx) => {
    const before = await findAttempt(tx, questionId, id);
    if (!before || before.isSpoken) return { kind: 'no-such-attempt' };
    const points = questionById(questionId)?.points ?? [];
    const unticked = before.ticked.filter((at) => !ticked.includes(at)).flatMap((at) => points[at]?.id ?? []);
    await bringPointCards(tx, questionId, unticked, id, now);
    await updateAttempt(tx, id, { ticked: [...points.keys()].filter((at) => ticked.includes(at)) });
    return { kind: 'saved' };
  });
}

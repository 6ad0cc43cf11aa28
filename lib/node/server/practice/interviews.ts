// Saves an interview at its first answer and after each move. Every function reads and writes only the given user's
// rows.
import 'server-only';
import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { pointCard } from '#lib/node/course/practice/point-cards.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { type Attempt, addAttempt, findAttempt, listAttempts, updateAttempt } from '#lib/node/store/attempts.ts';
import { type Transaction, transact } from '#lib/node/store/database.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import { beginInterview, type Interview, type Subject } from '#lib/practice/interview/interview.ts';
import type { Mock } from '#lib/practice/interview/mock.ts';
import {
  type AddressedMove,
  advance,
  awaitsSpeech,
  type HeardMove,
  type InterviewMove,
  type MoveResult,
  opened,
} from '#lib/practice/interview/moves.ts';
import { scoreOf } from '#lib/practice/interview/score.ts';
import type { Hearing } from '#lib/practice/rubric.ts';
import { hashOf } from '#lib/seeded-random.ts';
import { maxBatch } from '#lib/sync/operation.ts';
import { untaughtPoints } from '../plan/taught.ts';
import { grade } from './grading.ts';
import { openInterview } from './open-attempt.ts';
import { bringPointCards } from './point-cards.ts';

type SpokenAnswer = {
  readonly id: string;
  readonly questionId: string;
  readonly text: string;
  readonly seconds: number;
  readonly hearing: Hearing;
  readonly mock?: Mock;
};

/** Returns the attempt's id. A repeat changes nothing. Another answer under a taken id (after Back) gets a new one. */
export async function startInterview(userId: string, answer: SpokenAnswer, now: number): Promise<string> {
  const { questionId, text, seconds, hearing, mock } = answer;
  const untaught = (await untaughtPoints(userId)).get(questionId) ?? [];
  const rubric = rubricOf(questionId);
  const interview = opened(rubric, {
    ...beginInterview(text, hearing, await findDepth(userId)),
    untaught,
    seed: hashOf(answer.id),
    ...(mock && { mock }),
  });
  const score = scoreOf(rubric, interview.answer);
  const attempt = { questionId, seconds, blanks: null, paragraph: text, interview, ...score, at: new Date(now) };
  return transact(userId, async (tx) => {
    let { id } = answer;
    while (!(await addAttempt(tx, { ...attempt, id }))) id = randomUUID();
    await addMissedPointCards(tx, now, id);
    return id;
  });
}

/** Checks and grades without the lock. If the attempt has changed meanwhile, the move is checked again. */
export async function storeMove(
  userId: string,
  subject: Subject,
  sent: AddressedMove,
  now: number,
): Promise<MoveResult> {
  const attempt = await findAttempt(userId, sent.questionId, sent.attemptId);
  if (!attempt) return { kind: 'no-such-attempt' };
  const before = await openInterview(subject, attempt, await findDepth(userId));
  const { moveIds = [] } = before;
  if (moveIds.includes(sent.id)) return { kind: 'saved', interview: before };
  const isCurrent = before.version === sent.version && (!sent.follows || sent.follows === moveIds.at(-1));
  if (!isCurrent) return { kind: 'stale', interview: before };
  if (sent.move.kind === 'say' && !awaitsSpeech(before)) return { kind: 'bad-input' };
  const move = await withHearing(attempt.questionId, before, sent.move);
  // To an attack, “nothing” is a whole reply.
  if (move.kind === 'say' && move.hearing.tooLittle && before.stage !== 'attack') return { kind: 'too-little' };
  const after = advance(subject, before, move);
  if (!after || (!attempt.isSpoken && after.stage !== 'attack')) return { kind: 'bad-input' };
  const score = (attempt.isSpoken || move.kind === 'pick') && scoreOf(subject.rubric, after.answer);
  const isSettled = after.stage !== 'findings' && after.stage !== 'design';
  const saved = await transact(userId, async (tx) => {
    if (!isDeepStrictEqual(await findAttempt(tx, sent.questionId, sent.attemptId), attempt)) return null;
    const cards = after.cards ?? (isSettled ? await bringMissed(tx, { ...attempt, ...score }, now) : null);
    const interview = { ...after, cards, moveIds: [...moveIds, sent.id].slice(-maxBatch.operations) };
    await updateAttempt(tx, attempt.id, { interview, ...score });
    return interview;
  });
  return saved ? { kind: 'saved', interview: saved } : storeMove(userId, subject, sent, now);
}

async function withHearing(
  questionId: string,
  { stage, followUps }: Interview,
  move: InterviewMove,
): Promise<HeardMove> {
  if (move.kind !== 'say') return move;
  const replyTo = stage === 'follow-up' ? followUps.at(-1)?.gap : undefined;
  return { ...move, hearing: await grade('answer', questionId, move.text, replyTo) };
}

/** Returns the ids of the missed points that became cards. */
async function bringMissed(tx: Transaction, attempt: Attempt, now: number): Promise<string[]> {
  const { id, questionId, ticked, interview } = attempt;
  const missed = (questionById(questionId)?.points ?? []).filter(
    (point, at) => !ticked.includes(at) && !interview?.untaught?.includes(point.id),
  );
  const missedIds = missed.map((point) => point.id);
  const cardIds = (await bringPointCards(tx, questionId, missedIds, id, now)).map((card) => card.id);
  return missed.filter((point) => cardIds.includes(pointCard(questionId, point).id)).map((point) => point.id);
}

/** Makes the cards of answers that the learner left at the findings. Call it when they move on to something else. */
export async function addMissedPointCards(tx: Transaction, now: number, exceptId?: string): Promise<void> {
  for (const attempt of await listAttempts(tx)) {
    if (attempt.interview?.cards !== null || attempt.id === exceptId) continue;
    const cards = await bringMissed(tx, attempt, now);
    await updateAttempt(tx, attempt.id, { interview: { ...attempt.interview, cards } });
  }
}

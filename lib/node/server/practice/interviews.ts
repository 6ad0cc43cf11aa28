// Saves an interview at its first answer and after each move. Every function reads and writes only the given user's rows.
import 'server-only';
import { randomUUID } from 'node:crypto';
import { hearAnswer } from '#lib/node/course/practice/grader.ts';
import { pointCard } from '#lib/node/course/practice/point-cards.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { designOfBlanks } from '#lib/practice/attack/blanks.ts';
import { designOfTurn } from '#lib/practice/interview/designs.ts';
import { beginInterview, type Interview, type Subject } from '#lib/practice/interview/interview.ts';
import { advance, type HeardMove, type Move, type MoveResult, type SentMove } from '#lib/practice/interview/moves.ts';
import { scoreOf } from '#lib/practice/interview/score.ts';
import { database } from '../db.ts';
import { type Attempt, attemptOf, attemptsAt, NO_BLANKS } from './attempts.ts';
import { bringPointCards } from './point-cards.ts';

type Answer = { readonly id: string; readonly questionId: string; readonly text: string; readonly seconds: number };
export type AddressedMove = SentMove & { readonly questionId: string; readonly attemptId: string };

function scoreColumns(questionId: string, { answer }: Interview): { ticked: string; mistakes: number | null } {
  const { ticked, mistakes } = scoreOf(rubricOf(questionId), answer);
  return { ticked: JSON.stringify(ticked), mistakes };
}

/** Returns the attempt's id. A repeat changes nothing. Another answer under a taken id, as after the back button, gets a new id. */
export async function storeAnswer(userId: string, answer: Answer, now: number): Promise<string> {
  const { id, questionId, text, seconds } = answer;
  const interview = beginInterview(text, hearAnswer(questionId, text));
  const db = await database();
  const kept = await db.attempt.upsert({
    where: { id },
    create: {
      id,
      userId,
      questionId,
      seconds,
      blanks: NO_BLANKS,
      paragraph: text,
      interview: JSON.stringify(interview),
      ...scoreColumns(questionId, interview),
      createdAt: new Date(now),
    },
    update: {},
  });
  const isSame = kept.userId === userId && kept.questionId === questionId && kept.paragraph === text;
  if (!isSame) return storeAnswer(userId, { ...answer, id: randomUUID() }, now);
  await bringOwedCards(userId, now, id);
  return id;
}

/** An answer in the template starts at the attack, with the chosen design. Its free text can only add a check. */
export function interviewOf(subject: Subject, { interview, questionId, blanks }: Attempt): Interview {
  if (interview) return interview;
  const text = [blanks.check, blanks.reason, blanks.notes].join('\n');
  const begun = beginInterview(text, hearAnswer(questionId, text));
  const chosen = designOfBlanks(blanks);
  const design = { ...chosen, check: designOfTurn(subject, begun.answer, chosen).check };
  return { ...begun, stage: 'attack', rounds: [{ source: 'chosen', design, text: '', threat: null }], cards: [] };
}

export async function storeMove(
  userId: string,
  subject: Subject,
  sent: AddressedMove,
  now: number,
): Promise<MoveResult> {
  const attempt = await attemptOf(userId, sent.questionId, sent.attemptId);
  if (!attempt) return { kind: 'no-such-attempt' };
  const before = interviewOf(subject, attempt);
  if (before.lastMove === sent.id) return { kind: 'saved', interview: before };
  if (before.version !== sent.version) return { kind: 'stale', interview: before };
  const move = withHearing(attempt.questionId, before, sent.move);
  // To an attack, “nothing” and “a token” are whole replies.
  if (move.kind === 'say' && move.hearing.tooLittle && before.stage !== 'attack') return { kind: 'too-little' };
  const after = advance(subject, before, move);
  if (!after || (!attempt.isSpoken && after.stage !== 'attack')) return { kind: 'bad-input' };
  const cards = after.cards ?? (after.stage === 'findings' ? null : await bringCards(userId, attempt, now));
  const interview = { ...after, cards, lastMove: sent.id };
  return (await replace(userId, attempt, interview))
    ? { kind: 'saved', interview }
    : storeMove(userId, subject, sent, now);
}

function withHearing(questionId: string, { stage, followUps }: Interview, move: Move): HeardMove {
  if (move.kind !== 'say') return move;
  const replyTo = stage === 'follow-up' ? followUps.at(-1)?.gap : undefined;
  return { ...move, hearing: hearAnswer(questionId, move.text, replyTo) };
}

/** A conditional write: false if the interview has changed since `attempt` was read. */
async function replace(userId: string, attempt: Attempt, interview: Interview): Promise<boolean> {
  const db = await database();
  const { count } = await db.attempt.updateMany({
    where: { id: attempt.id, userId, interview: attempt.interviewJson },
    data: {
      interview: JSON.stringify(interview),
      ...(attempt.isSpoken && scoreColumns(attempt.questionId, interview)),
    },
  });
  return count === 1;
}

/** Returns the ids of the missed points that became cards. */
async function bringCards(userId: string, { id, questionId, ticked }: Attempt, now: number): Promise<string[]> {
  const missed = (questionById(questionId)?.points ?? []).filter((_, at) => !ticked.includes(at));
  const missedIds = missed.map((point) => point.id);
  const cardIds = (await bringPointCards(userId, questionId, missedIds, id, now)).map((card) => card.id);
  return missed.filter((point) => cardIds.includes(pointCard(questionId, point).id)).map((point) => point.id);
}

/** Makes the cards of answers that the learner left at the findings. Call it when they move on to something else. */
export async function bringOwedCards(userId: string, now: number, exceptId?: string): Promise<void> {
  for (const attempt of await attemptsAt(userId)) {
    if (attempt.interview?.cards !== null || attempt.id === exceptId) continue;
    await replace(userId, attempt, { ...attempt.interview, cards: await bringCards(userId, attempt, now) });
  }
}

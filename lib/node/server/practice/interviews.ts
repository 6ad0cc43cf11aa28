// Saves an interview at its first answer and after each move. Every function reads and writes only the given user's
// rows.
import 'server-only';
import { randomUUID } from 'node:crypto';
import { hearAnswer } from '#lib/node/course/practice/grader.ts';
import { pointCard } from '#lib/node/course/practice/point-cards.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { type Attempt, addAttempt, findAttempt, listAttempts, updateAttempt } from '#lib/node/store/attempts.ts';
import type { Transaction } from '#lib/node/store/database.ts';
import { transact } from '#lib/node/store/database.ts';
import { designOfBlanks } from '#lib/practice/attack/blanks.ts';
import { designOfTurn } from '#lib/practice/interview/designs.ts';
import { beginInterview, type Interview, type Subject } from '#lib/practice/interview/interview.ts';
import type { AddressedMove } from '#lib/practice/interview/moves.ts';
import { advance, type HeardMove, type Move, type MoveResult } from '#lib/practice/interview/moves.ts';
import { scoreOf } from '#lib/practice/interview/score.ts';
import { maxBatch } from '#lib/sync/operation.ts';
import { bringPointCards } from './point-cards.ts';

type SpokenAnswer = {
  readonly id: string;
  readonly questionId: string;
  readonly text: string;
  readonly seconds: number;
};

/** Returns the attempt's id. A repeat changes nothing. Another answer under a taken id (after Back) gets a new one. */
export async function startInterview(userId: string, answer: SpokenAnswer, now: number): Promise<string> {
  const { questionId, text, seconds } = answer;
  const interview = beginInterview(text, hearAnswer(questionId, text));
  const score = scoreOf(rubricOf(questionId), interview.answer);
  const attempt = { questionId, seconds, blanks: null, paragraph: text, interview, ...score, at: new Date(now) };
  return transact(userId, async (tx) => {
    let { id } = answer;
    while (!(await addAttempt(tx, { ...attempt, id }))) id = randomUUID();
    await addMissedPointCards(tx, now, id);
    return id;
  });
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
  // The grader may have to learn first, so the text is heard before the lock is taken.
  const seen = await findAttempt(userId, sent.questionId, sent.attemptId);
  if (!seen) return { kind: 'no-such-attempt' };
  const first = interviewOf(subject, seen);
  const move = withHearing(seen.questionId, first, sent.move);
  return transact(userId, async (tx) => {
    const attempt = await findAttempt(tx, sent.questionId, sent.attemptId);
    if (!attempt) return { kind: 'no-such-attempt' };
    const before = attempt.interview ?? first;
    const { moveIds = [] } = before;
    if (moveIds.includes(sent.id)) return { kind: 'saved', interview: before };
    const isCurrent = before.version === sent.version && first.version === sent.version;
    if (!isCurrent || (sent.follows && sent.follows !== moveIds.at(-1))) return { kind: 'stale', interview: before };
    // To an attack, “nothing” and “a token” are whole replies.
    if (move.kind === 'say' && move.hearing.tooLittle && before.stage !== 'attack') return { kind: 'too-little' };
    const after = advance(subject, before, move);
    if (!after || (!attempt.isSpoken && after.stage !== 'attack')) return { kind: 'bad-input' };
    const cards = after.cards ?? (after.stage === 'findings' ? null : await bringMissed(tx, attempt, now));
    const interview = { ...after, cards, moveIds: [...moveIds, sent.id].slice(-maxBatch.operations) };
    await updateAttempt(tx, attempt.id, {
      interview,
      ...(attempt.isSpoken && scoreOf(subject.rubric, interview.answer)),
    });
    return { kind: 'saved', interview };
  });
}

function withHearing(questionId: string, { stage, followUps }: Interview, move: Move): HeardMove {
  if (move.kind !== 'say') return move;
  const replyTo = stage === 'follow-up' ? followUps.at(-1)?.gap : undefined;
  return { ...move, hearing: hearAnswer(questionId, move.text, replyTo) };
}

/** Returns the ids of the missed points that became cards. */
async function bringMissed(tx: Transaction, { id, questionId, ticked }: Attempt, now: number): Promise<string[]> {
  const missed = (questionById(questionId)?.points ?? []).filter((_, at) => !ticked.includes(at));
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

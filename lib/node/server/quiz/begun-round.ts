// The rounds that a learner has begun, and the answers with which a round goes on.
import 'server-only';
import { roundOf, subjectOf } from '#lib/node/course/quiz/round.ts';
import { listDrafts } from '#lib/node/store/drafts.ts';
import { listQuizAnswers } from '#lib/node/store/quiz-answers.ts';
import { fromAddress, type RoundAddress, toAddress, usualRound } from '#lib/quiz/address.ts';
import { answersTo, type RoundAnswer, type RoundQuestion } from '#lib/quiz/round-state.ts';
import { valueIn } from '#lib/sync/draft.ts';
import { drillsIn, roundDraftName } from '#lib/sync/round-draft.ts';
import type { EpochMs } from '#lib/time.ts';

/** Oldest first. The placement test has no `roundId`, since an answer counts there wherever it was given. */
export async function savedAnswers(
  userId: string | undefined,
  questions: readonly RoundQuestion[],
  roundId?: string,
): Promise<readonly RoundAnswer[]> {
  if (!userId) return [];
  const ids = questions.map(({ quiz }) => quiz.id);
  const saved = await listQuizAnswers(userId, ids);
  if (!roundId) return saved;
  const drills = drillsIn(await listDrafts(userId, roundDraftName), roundId);
  return [...saved.filter(({ round }) => round === roundId), ...drills];
}

export type BegunRound = {
  readonly href: string;
  /** What it covers, such as “The essentials”. */
  readonly title: string;
  readonly answered: number;
  readonly total: number;
  /** The time of its last answer. */
  readonly at: EpochMs;
};

/**
 * The unfinished round that this address means. Without a seed that is the latest on the lessons that it names. If it
 * names none, it is the latest of all.
 */
export async function findBegun(userId: string, asked: RoundAddress): Promise<BegunRound | null> {
  const latestFirst = (await listDrafts(userId, roundDraftName)).toSorted((one, two) => two.at - one.at);
  const begun = latestFirst.flatMap((row) => {
    const [, query] = String(Object(valueIn(row)).address).split('?');
    const read = fromAddress(Object.fromEntries(new URLSearchParams(query)));
    return read.kind === 'round' && read.round.id ? { ...read.round, at: row.at } : [];
  });
  const round = begun.find((one) => {
    if (asked.seed !== null) return toAddress({ ...asked, id: one.id }) === toAddress(one);
    return !asked.of || `${asked.of}` === `${one.of}`;
  });
  if (!round || round.seed === null) return null;
  const questions = await roundOf({ ...round, seed: round.seed });
  const answered = answersTo(questions, await savedAnswers(userId, questions, round.id)).length;
  if (answered === questions.length) return null;
  const title = subjectOf(questions, round);
  return { href: toAddress(round), title, answered, total: questions.length, at: round.at };
}

/** The round with which “Quiz” and home go on. */
export const unfinishedQuiz = (userId: string): Promise<BegunRound | null> => findBegun(userId, usualRound);

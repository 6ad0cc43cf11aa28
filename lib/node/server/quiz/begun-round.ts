// The rounds that a learner has begun, and the answers with which a round goes on.
import 'server-only';
import * as z from 'zod';
import type { Day } from '#lib/day.ts';
import { roundOf } from '#lib/node/course/quiz/round.ts';
import { listDrafts } from '#lib/node/store/drafts.ts';
import { listQuizAnswers } from '#lib/node/store/quiz-answers.ts';
import { fromAddress, type RoundAddress, toAddress } from '#lib/quiz/address.ts';
import { answersTo, type RoundAnswer, type RoundQuestion, roundDraftName } from '#lib/quiz/round-state.ts';
import { valueIn } from '#lib/sync/draft.ts';

const drill = z.object({ quizId: z.string(), sureness: z.literal([0, 1, 2, 3]), correct: z.boolean(), at: z.int() });
const draftSchema = z.object({ address: z.string(), drills: z.array(drill) });

/** The latest first. */
async function listBegun(userId: string): Promise<readonly { round: RoundAddress; drills: RoundAnswer[] }[]> {
  const latestFirst = (await listDrafts(userId, roundDraftName)).toSorted((one, two) => two.at - one.at);
  return latestFirst.flatMap((row) => {
    const { data } = draftSchema.safeParse(valueIn(row));
    const read = data && fromAddress(Object.fromEntries(new URLSearchParams(data.address.split('?')[1])));
    return data && read?.kind === 'round' ? { round: read.round, drills: data.drills } : [];
  });
}

/** The answers of the round that began at `since`, oldest first. */
export async function savedAnswers(
  userId: string | undefined,
  questions: readonly RoundQuestion[],
  since: number,
): Promise<readonly RoundAnswer[]> {
  if (!userId) return [];
  const ids = questions.map(({ quiz }) => quiz.id);
  const saved = (await listQuizAnswers(userId, ids)).filter(({ at }) => at >= since);
  const { drills = [] } = (await listBegun(userId)).find(({ round }) => round.since === since) ?? {};
  return [...saved, ...drills];
}

/**
 * The round with which this address goes on, if any. Without a seed it means the latest round, on its lessons if it
 * names some. A link also returns to its result on the same day, since that ends the quiz of a sitting.
 */
export async function findBegun(userId: string, asked: RoundAddress, today: Day): Promise<RoundAddress | undefined> {
  const isLink = asked.seed !== null;
  const isMeant = (round: RoundAddress): boolean =>
    isLink
      ? toAddress({ ...round, since: undefined }) === toAddress(asked)
      : `${asked.of ?? round.of}` === `${round.of}`;
  const { round } = (await listBegun(userId)).find((one) => isMeant(one.round)) ?? {};
  if (!round?.since || round.seed === null || round.since > Date.now()) return undefined;
  if (isLink && round.since >= today.start) return round;
  const questions = await roundOf({ ...round, seed: round.seed });
  const answers = answersTo(questions, await savedAnswers(userId, questions, round.since));
  return answers.length < questions.length ? round : undefined;
}

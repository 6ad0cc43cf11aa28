// The rounds that a learner has begun, and the answers with which a round goes on.
import 'server-only';
import { roundOf } from '#lib/node/course/quiz/round.ts';
import { listDrafts } from '#lib/node/store/drafts.ts';
import { listQuizAnswers } from '#lib/node/store/quiz-answers.ts';
import { fromAddress, type RoundAddress, toAddress } from '#lib/quiz/address.ts';
import { answersTo, type RoundAnswer, type RoundQuestion } from '#lib/quiz/round-state.ts';
import { valueIn } from '#lib/sync/draft.ts';
import { drillsIn, roundDraftName } from '#lib/sync/round-draft.ts';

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

/** The unfinished round that this address means. Without a seed that is the latest, on its lessons if it names some. */
export async function findBegun(userId: string, asked: RoundAddress): Promise<RoundAddress | undefined> {
  const latestFirst = (await listDrafts(userId, roundDraftName)).toSorted((one, two) => two.at - one.at);
  const begun = latestFirst.flatMap((row) => {
    const [, query] = String(Object(valueIn(row)).address).split('?');
    const read = fromAddress(Object.fromEntries(new URLSearchParams(query)));
    return read.kind === 'round' && read.round.id ? read.round : [];
  });
  const round = begun.find((one) =>
    asked.seed === null
      ? `${asked.of ?? one.of}` === `${one.of}`
      : toAddress({ ...asked, id: one.id }) === toAddress(one),
  );
  if (!round || round.seed === null) return undefined;
  const questions = await roundOf({ ...round, seed: round.seed });
  const answers = answersTo(questions, await savedAnswers(userId, questions, round.id));
  return answers.length < questions.length ? round : undefined;
}

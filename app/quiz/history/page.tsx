// A round of one history. The address has the question and the seed, so it can be repeated and shared; without them the
// server chooses a history.
import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { questionById } from '#lib/node/course/quiz/bank.ts';
import { questionsNamed, questionsOf } from '#lib/node/course/quiz/round.ts';
import type { Query } from '#lib/query.ts';
import { historyAddress, newRoundId, numberIn, roundIdIn, usualRound } from '#lib/quiz/address.ts';
import { maxSeed } from '#lib/quiz/history.ts';
import { BadLinkScreen, RoundScreen } from '../screens.tsx';

type Props = { searchParams: Promise<Query> };

export const metadata: Metadata = {
  title: 'Check a run',
  description: 'Look at the picture of a short run. Is it safe, and if not, where does it break?',
};

export default async function HistoryPage({ searchParams }: Props): Promise<ReactNode> {
  const query = await searchParams;
  const all = questionsOf('all', 'histories');
  const fresh = Math.floor(Math.random() * (maxSeed + 1));
  const question = query.q === undefined ? all[fresh % all.length] : questionById(String(query.q));
  if (question?.quiz.kind !== 'trace') return <BadLinkScreen why="The question in the link does not exist." />;
  const { id, depth } = question;
  const seed = query.q === undefined || query.seed === undefined ? fresh : numberIn(query.seed, 0, maxSeed);
  const questions = seed === null ? [] : questionsNamed([id], seed);
  if (seed === null || questions.length === 0) {
    return <BadLinkScreen why={`The seed in the link must be a whole number from 0 to ${maxSeed}.`} />;
  }
  const round = roundIdIn(query);
  if (!round || query.q === undefined || query.seed === undefined)
    redirect(historyAddress(id, seed, newRoundId(Date.now())));
  return (
    <RoundScreen key={round} questions={questions} round={{ ...usualRound, depth, kind: 'histories', id: round }} />
  );
}

// “Quiz me”. An address without a seed leads on to the unfinished round, or to a new one. The address of a round says
// what it asks, so a reload, another day or another reader gets the same questions.
import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { roundOf } from '#lib/node/course/quiz/round.ts';
import { findBegun } from '#lib/node/server/quiz/begun-round.ts';
import { newRound } from '#lib/node/server/quiz/new-round.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import type { Query } from '#lib/query.ts';
import { fromAddress, newRoundId, toAddress } from '#lib/quiz/address.ts';
import { BadLinkScreen, RoundScreen } from './screens.tsx';

export const metadata: Metadata = {
  title: 'Quiz me',
  description: 'Ten questions on distributed locks, with a reason for every answer.',
};

type Props = { searchParams: Promise<Query> };

export default async function QuizPage({ searchParams }: Props): Promise<ReactNode> {
  const query = await searchParams;
  const who = await viewer();
  const asked = fromAddress(query, who ? await findDepth(who.id) : undefined);
  if (asked.kind === 'bad') return <BadLinkScreen why={asked.why} />;
  const { round } = asked;
  const isNamed = round.seed !== null && Boolean(round.of ?? round.only ?? round.ask);
  if (round.seed === null || !isNamed || !round.id) {
    const now = Date.now();
    const named = isNamed ? round : await newRound(who?.id, round, now, await learnerDay(now));
    // “Another round”, the choice of a chapter and the form send settings, and so always get a new round.
    const mayGoOn = round.seed !== null || Object.keys(query).every((key) => key === 'of');
    const begun = who && mayGoOn ? await findBegun(who.id, round.seed === null ? round : named) : null;
    redirect(begun?.href ?? toAddress({ ...named, id: newRoundId(now) }));
  }
  const questions = await roundOf({ ...round, seed: round.seed });
  if (questions.length === 0)
    return (
      <BadLinkScreen why="These chapters have no questions at this level, or the questions in the link do not exist." />
    );
  return <RoundScreen key={toAddress(round)} questions={questions} round={{ ...round, id: round.id }} />;
}

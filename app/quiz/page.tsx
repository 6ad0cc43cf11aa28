// “Quiz me”. Without a round in the address it asks what to ask, how much and how deep. The address of a round has
// all its settings, so a reload, another day or another reader gets the same questions.
import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { allLessons } from '#lib/node/course/lessons.ts';
import { firstLessons, questionsOf, roundOf } from '#lib/node/course/quiz/round.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import type { Query } from '#lib/query.ts';
import { counts, fromAddress, kindIn, maxRoundSeed, type RoundAddress, toAddress } from '#lib/quiz/address.ts';
import { upTo } from '#lib/quiz/mix.ts';
import { RoundScreen, readByViewer, StartScreen } from './screens.tsx';

export const metadata: Metadata = {
  title: 'Quiz me',
  description: 'Questions, numeric drills and histories on what you have read.',
};

type Props = { searchParams: Promise<Query> };

export default async function QuizPage({ searchParams }: Props): Promise<ReactNode> {
  const query = await searchParams;
  const who = await viewer();
  const asked = fromAddress(query, who ? await findDepth(who.id) : undefined);
  if (asked.kind !== 'round')
    return <StartScreen kind={kindIn(query)} trouble={asked.kind === 'bad' ? asked.why : undefined} />;
  const { round } = asked;
  if (round.seed === null || (round.of === null && round.only === null)) redirect(toAddress(await made(round)));
  const questions = await roundOf({ ...round, seed: round.seed });
  if (questions.length === 0) {
    return (
      <StartScreen trouble="These lessons have no questions at this level, or the questions in the link do not exist." />
    );
  }
  return (
    <RoundScreen
      key={toAddress(round)}
      questions={questions}
      clock={round.clock}
      depth={round.depth}
      another={toAddress({
        ...round,
        seed: null,
        of: round.only ? null : round.of,
        only: null,
        count: Math.max(round.count, counts[0]),
      })}
    />
  );
}

/** Fills in the settings that the address leaves open. */
async function made(round: RoundAddress): Promise<RoundAddress> {
  const seed = round.seed ?? Math.floor(Math.random() * (maxRoundSeed + 1));
  if (round.of !== null || round.only !== null) return { ...round, seed };
  const read = await readByViewer();
  const of = read.length === allLessons().length ? 'all' : read.length > 0 ? read : firstLessons();
  // Many lessons have no drill and no history.
  const hasNone = upTo(questionsOf(of, round.kind), round.depth).length === 0;
  return { ...round, seed, of: hasNone ? 'all' : of };
}

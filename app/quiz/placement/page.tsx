import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { Placement } from '#components/quiz/placement.tsx';
import { placement } from '#content/path.ts';
import { questionsNamed } from '#lib/node/course/quiz/round.ts';
import { savedAnswers } from '#lib/node/server/quiz/begun-round.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';

export const metadata: Metadata = {
  title: 'Placement test',
  description: 'Three minutes of questions, so that your plan skips what you know.',
};

/** Asks only the questions that have no answer yet, because a second answer would not change the plan. */
export default async function PlacementPage(): Promise<ReactNode> {
  const who = await viewer();
  const questions = questionsNamed(placement.map(({ quiz }) => quiz));
  return (
    <article className="page page-round">
      <noscript>
        <p className="mb-10">The placement test needs JavaScript.</p>
      </noscript>
      <Placement questions={questions} saved={await savedAnswers(who?.id, questions)} />
    </article>
  );
}

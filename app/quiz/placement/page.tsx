import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { Placement } from '#components/quiz/placement.tsx';
import { placement } from '#content/path.ts';
import { questionsNamed } from '#lib/node/course/quiz/round.ts';
import { placementAnswers } from '#lib/node/server/quiz/quiz-answers.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { showsKnowledge } from '#lib/quiz/placement.ts';

export const metadata: Metadata = {
  title: 'Placement test',
  description: 'Three minutes of questions, so that your plan skips what you know.',
};

/** Asks only the questions that have no answer yet, because a second answer would not change the plan. */
export default async function PlacementPage(): Promise<ReactNode> {
  const who = await viewer();
  const first = who ? await placementAnswers(who.id) : [];
  const open = placement.map(({ quiz }) => quiz).filter((id) => !first.some(({ quizId }) => quizId === id));
  return (
    <article className="page page-round">
      <noscript>
        <p className="mb-10">The placement test needs JavaScript.</p>
      </noscript>
      <Placement
        questions={questionsNamed(open)}
        known={first.filter(showsKnowledge).length}
        topics={placement.length}
      />
    </article>
  );
}

// The two screens of “Quiz me”, for the address of a round and for that of one history.
import type { ComponentProps, ReactNode } from 'react';
import { CardsHead } from '#components/cards/cards-head.tsx';
import { QuizStart } from '#components/quiz/quiz-start.tsx';
import { Round } from '#components/quiz/round.tsx';
import { drills } from '#content/drills.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { firstLessons, questionsOf } from '#lib/node/course/quiz/round.ts';
import { readSlugs } from '#lib/node/server/progress/progress.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { drillAddress, historyAddress, type RoundKind } from '#lib/quiz/address.ts';

/** The lessons that this viewer has read, without those that the course no longer has. */
export async function readByViewer(): Promise<readonly string[]> {
  const who = await viewer();
  const read = who ? await readSlugs(who.id) : [];
  return allLessons()
    .map(({ slug }) => slug)
    .filter((slug) => read.includes(slug));
}

function QuizPage({ children }: { children: ReactNode }): ReactNode {
  return (
    <article className="page">
      <CardsHead mode="/quiz" />
      {children}
    </article>
  );
}

type StartProps = { readonly kind?: RoundKind | undefined; readonly trouble?: string | undefined };

export async function StartScreen({ kind = 'all', trouble }: StartProps): Promise<ReactNode> {
  const read = await readByViewer();
  const of = read.length > 0 ? read : firstLessons();
  return (
    <QuizPage>
      {trouble && (
        <p role="alert" className="border-b border-line py-3">
          {trouble} Start a new round below.
        </p>
      )}
      <QuizStart
        hasRead={read.length > 0}
        kind={kind}
        lessons={allLessons().flatMap(({ slug, title }) =>
          of.includes(slug) ? { id: slug, title, href: `/lessons/${slug}` } : [],
        )}
        drills={drills.map(({ id, title }) => ({ id, title, href: drillAddress(id) }))}
        histories={questionsOf('all', 'histories').map(({ id, quiz }) => ({
          id,
          title: `${scenarioById(quiz.demo ?? '')?.title}: ${quiz.question.replaceAll('`', '')}`,
          href: historyAddress(id),
        }))}
      />
    </QuizPage>
  );
}

export function RoundScreen(props: ComponentProps<typeof Round>): ReactNode {
  return (
    <QuizPage>
      <noscript>
        <p className="my-6">
          The quiz needs JavaScript to check your answers. You can read the questions at the end of each lesson.
        </p>
      </noscript>
      <Round {...props} />
    </QuizPage>
  );
}

// What “Quiz me” shows at the address of a round or of one history, and at an address that it cannot follow.
import type { ReactNode } from 'react';
import { RoundHead } from '#components/question/round-head.tsx';
import { ChapterChoice } from '#components/quiz/chapter-choice.tsx';
import { QuizSettings } from '#components/quiz/quiz-settings.tsx';
import { Round } from '#components/quiz/round.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { drills } from '#content/drills.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { pathLessons, pathPlaceOf } from '#lib/node/course/path.ts';
import { questionsOf, subjectOf } from '#lib/node/course/quiz/round.ts';
import { savedAnswers } from '#lib/node/server/quiz/begun-round.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { drillAddress, historyAddress, quizAddress, type RoundAddress } from '#lib/quiz/address.ts';
import type { RoundQuestion } from '#lib/quiz/round-state.ts';

export function BadLinkScreen({ why }: { readonly why: string }): ReactNode {
  return (
    <article className="page page-round">
      <RoundHead name="Quiz" />
      <p role="alert" className="py-4">
        {why}
      </p>
      <a href={quizAddress()} className={buttonClass('primary')}>
        Start a new round
      </a>
    </article>
  );
}

type RoundProps = { readonly questions: readonly RoundQuestion[]; readonly round: RoundAddress & { id: string } };

export async function RoundScreen({ questions, round }: RoundProps): Promise<ReactNode> {
  const lesson = round.of !== 'all' && round.of?.length === 1 ? lessonBySlug(round.of[0]!) : undefined;
  const next = lesson && pathPlaceOf(lesson.slug).next;
  const settings = (
    <QuizSettings
      round={round}
      drills={drills.map(({ id, title }) => ({ id, title, href: drillAddress(id) }))}
      histories={questionsOf('all', 'histories').map(({ id, quiz }) => ({
        id,
        title: `${scenarioById(quiz.demo ?? '')?.title}: ${quiz.question.replaceAll('`', '')}`,
        href: historyAddress(id),
      }))}
    />
  );
  return (
    <article className="page page-round">
      <noscript>
        <p className="my-6">
          The quiz needs JavaScript to check your answers. You can read the questions at the end of each chapter.
        </p>
      </noscript>
      <Round
        questions={questions}
        saved={await savedAnswers((await viewer())?.id, questions, round.id)}
        choice={<ChapterChoice about={subjectOf(questions, round)} round={round} chapters={pathLessons()} />}
        round={round}
        settings={settings}
        nextLesson={next && { slug: next.slug, title: next.title }}
      />
    </article>
  );
}

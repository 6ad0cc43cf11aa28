// The cards and questions of a lesson. Those of its core show in place; the others are folded at its end.

import type { ReactNode } from 'react';
import { CardBacking } from '#components/cards/card-backing.tsx';
import { LazyNote } from '#components/cards/lazy-note.tsx';
import { ReplayBelow, ReplayButton } from '#components/demo/replay/replay-below.tsx';
import { Picture } from '#components/diagram/picture.tsx';
import { QuestionWords } from '#components/quiz/question-text.tsx';
import { QuizInline } from '#components/quiz/quiz-inline.tsx';
import { TraceInLesson } from '#components/quiz/trace-in-lesson.tsx';
import { moreClass } from '#components/story/story-figure.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { Backing } from '#lib/cards/backing.ts';
import type { Card } from '#lib/cards/card.ts';
import { aboutCard } from '#lib/cards/note.ts';
import { replayIn } from '#lib/node/course/lesson-replay.ts';
import { pictureOfQuiz } from '#lib/node/course/pictures.ts';
import { withChangedWords } from '#lib/node/course/quiz/changed-words.ts';
import { answeringTextOf, withColours, withReport } from '#lib/node/course/quiz/shown-quiz.ts';
import type { Quiz } from '#lib/quiz/quiz.ts';
import { CardInline, type CardProps } from './card-inline.tsx';

export type Exercises = {
  readonly slug: string;
  readonly cards: readonly Card[];
  readonly quizzes: readonly Quiz[];
  readonly backing?: (card: Card) => Backing;
};

/** A card to try in place. Opening it fills in the blanks of its diagram, which needs no script. */
export function RecallCard(props: CardProps) {
  const { diagram } = props.card;
  const inline = <CardInline {...props} />;
  if (!diagram) return inline;
  return (
    <div className="recall-card raised-sheet group/card *:last:border-0 *:last:px-0 *:last:pt-3 *:last:pb-0 sm:px-6 sm:py-5">
      <Picture drawing={diagram.question} className="group-has-open/card:hidden" />
      <Picture drawing={diagram.answer} className="hidden group-has-open/card:block" />
      {inline}
    </div>
  );
}

function SeeItRun({ lesson, demo }: { lesson: string; demo: string }): ReactNode {
  return (
    <ReplayBelow>
      <ReplayButton replay={replayIn(lesson, demo)} className={`${moreClass} noscript:hidden`}>
        Show the demo
      </ReplayButton>
    </ReplayBelow>
  );
}

export function LessonCard({ card, lesson }: { card: Card; lesson: Exercises }) {
  const backing = lesson.backing?.(card);
  return (
    <RecallCard card={card} isGraded={card.core === true}>
      {card.demo && <SeeItRun lesson={lesson.slug} demo={card.demo} />}
      {backing && <CardBacking {...backing} />}
      <LazyNote about={aboutCard(card.id)} />
    </RecallCard>
  );
}

export async function LessonQuiz({ quiz, lesson }: { quiz: Quiz; lesson: Exercises }): Promise<ReactNode> {
  const ids = lesson.quizzes.map(({ id }) => id);
  const shown = await withColours(withReport(withChangedWords(quiz, ids)));
  const { href } = answeringTextOf(quiz, lesson.slug);
  // A link within the page must not load it again.
  const [page, anchor = 'top'] = href.split('#');
  const [firstCase, secondCase] = lesson.quizzes.filter(({ pair }) => pair);
  return (
    <>
      {firstCase && quiz === secondCase && <FirstCase quiz={withChangedWords(firstCase, ids)} />}
      {quiz.kind === 'trace' ? (
        <TraceInLesson quiz={quiz} lesson={lesson.slug} />
      ) : (
        <QuizInline
          quiz={shown}
          href={page === `/lessons/${lesson.slug}` ? `#${anchor}` : href}
          picture={pictureOfQuiz(quiz)}
          lesson={lesson.slug}
        >
          {quiz.kind === 'predict' && quiz.demo && <SeeItRun lesson={lesson.slug} demo={quiz.demo} />}
        </QuizInline>
      )}
    </>
  );
}

/** Only an evening shows it, since there the first case is on the screen before. */
function FirstCase({ quiz }: { quiz: Quiz }) {
  return (
    <p data-first-case="" className="hidden font-sans text-[0.9375rem]/normal text-muted">
      Before: <QuestionWords quiz={quiz} />{' '}
      <b className="font-[560] text-ink">
        <InlineCode text={quiz.options.find(({ correct }) => correct)?.text ?? ''} />
      </b>
    </p>
  );
}

export function MoreExercises({ lesson }: { lesson: Exercises }) {
  const quizzes = lesson.quizzes.filter(({ core }) => !core);
  const cards = lesson.cards.filter(({ core }) => !core);
  return (
    <>
      {quizzes.length > 0 && (
        <Fold data-whole-lesson="" heading={<h3>More questions</h3>} note={quizzes.length}>
          {quizzes.map((quiz) => (
            <LessonQuiz key={quiz.id} quiz={quiz} lesson={lesson} />
          ))}
        </Fold>
      )}
      {cards.length > 0 && (
        <Fold data-whole-lesson="" heading={<h3>More cards</h3>} note={cards.length}>
          {cards.map((card) => (
            <LessonCard key={card.id} card={card} lesson={lesson} />
          ))}
        </Fold>
      )}
    </>
  );
}

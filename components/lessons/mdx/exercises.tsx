// The cards and questions of a lesson. Those of its core show in place; the others are folded at its end.
import type { ReactNode } from 'react';
import { CardBacking } from '#components/cards/card-backing.tsx';
import { LazyNote } from '#components/cards/lazy-note.tsx';
import { Picture } from '#components/diagram/picture.tsx';
import { QuizInline } from '#components/quiz/quiz-inline.tsx';
import { TraceInLesson } from '#components/quiz/trace-in-lesson.tsx';
import { Fold } from '#components/ui/fold.tsx';
import type { Backing } from '#lib/cards/backing.ts';
import type { Card } from '#lib/cards/card.ts';
import { aboutCard } from '#lib/cards/note.ts';
import type { Quiz } from '#lib/quiz/quiz.ts';
import { CardInline } from './card-inline.tsx';

export type Exercises = {
  readonly slug: string;
  readonly cards: readonly Card[];
  readonly quizzes: readonly Quiz[];
  readonly backing?: (card: Card) => Backing;
};

/** A card to try in place. Opening it fills in the blanks of its diagram, which needs no script. */
export function RecallCard({ card, children }: { card: Card; children?: ReactNode }) {
  const { diagram } = card;
  const inline = <CardInline card={card}>{children}</CardInline>;
  if (!diagram) return inline;
  return (
    <div className="recall-card group/card border-t border-line pt-4 *:border-t-0">
      <Picture drawing={diagram.question} className="group-has-open/card:hidden" />
      <Picture drawing={diagram.answer} className="hidden group-has-open/card:block" />
      {inline}
    </div>
  );
}

export function LessonCard({ card, lesson }: { card: Card; lesson: Exercises }) {
  const backing = lesson.backing?.(card);
  return (
    <RecallCard card={card}>
      {backing && <CardBacking {...backing} />}
      <LazyNote about={aboutCard(card.id)} />
    </RecallCard>
  );
}

export function LessonQuiz({ quiz, lesson }: { quiz: Quiz; lesson: Exercises }) {
  const Question = quiz.kind === 'trace' ? TraceInLesson : QuizInline;
  return <Question quiz={quiz} lesson={lesson.slug} />;
}

export function MoreExercises({ lesson }: { lesson: Exercises }) {
  const quizzes = lesson.quizzes.filter(({ core }) => !core);
  const cards = lesson.cards.filter(({ core }) => !core);
  return (
    <>
      {quizzes.length > 0 && (
        <Fold heading={<h3>More questions</h3>} note={quizzes.length}>
          {quizzes.map((quiz) => (
            <LessonQuiz key={quiz.id} quiz={quiz} lesson={lesson} />
          ))}
        </Fold>
      )}
      {cards.length > 0 && (
        <Fold heading={<h3>More cards</h3>} note={cards.length}>
          {cards.map((card) => (
            <LessonCard key={card.id} card={card} lesson={lesson} />
          ))}
        </Fold>
      )}
    </>
  );
}

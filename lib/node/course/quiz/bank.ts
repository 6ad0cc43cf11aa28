// All quiz questions: those of lessons, and those whose histories the engine makes. A history belongs to the lesson of
// its card.
import { histories } from '#content/histories.ts';
import type { Askable } from '#lib/quiz/mix.ts';
import type { Judge, Quiz } from '#lib/quiz/quiz.ts';
import { traceAsks } from '#lib/quiz/trace-question.ts';
import { cardById } from '../cards.ts';
import { allLessons, perCourse } from '../lessons.ts';
import { placeNow } from '../moved.ts';
import { allRetired } from '../retired.ts';
import { judge } from './judge.ts';

export type QuizQuestion = Askable & { readonly quiz: Quiz };

/** In the order of the course. */
const index = perCourse((): ReadonlyMap<string, QuizQuestion> => {
  const made: readonly Quiz[] = histories.map((history) => ({
    ...history,
    kind: 'trace',
    question: traceAsks[history.ask],
    options: [],
  }));
  const questions = new Map<string, QuizQuestion>();
  for (const { slug, quizzes, roundQuizzes } of allLessons()) {
    const own = made.filter(({ card }) => cardById(card ?? '')?.lesson === slug);
    for (const quiz of [...quizzes, ...roundQuizzes, ...own]) {
      const contrast = cardById(quiz.card ?? '')?.contrast;
      const { id, depth } = quiz;
      questions.set(id, { id, lesson: slug, depth, quiz, ...(contrast === undefined ? {} : { contrast }) });
    }
  }
  return questions;
});

const retiredIndex = perCourse(
  (): ReadonlyMap<string, QuizQuestion> =>
    new Map(
      allRetired().flatMap(({ id, slug, quiz }) =>
        quiz ? [[id, { id, lesson: placeNow(slug, id).slug, depth: quiz.depth, quiz }]] : [],
      ),
    ),
);

export function allQuestions(): readonly QuizQuestion[] {
  return [...index().values()];
}

/** Also finds a retired question, since answers and links still name it. */
export function questionById(id: string): QuizQuestion | undefined {
  return index().get(id) ?? retiredIndex().get(id);
}

export const judgeAnswer: Judge = (quizId, given) => {
  const asked = questionById(quizId);
  return asked ? (judge(asked.quiz, given) ?? 'no-answer') : 'no-such-question';
};

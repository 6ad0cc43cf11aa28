// The topics of the interview with the cards and questions of the path for each. Lessons that are not on the path are
// for reference, so a learner is never behind on them.
import type { Topic } from '#content/topics.ts';
import { topics } from '#content/topics.ts';
import type { Depth } from '#lib/cards/card.ts';
import type { Course } from '#lib/plan/readiness.ts';
import { recallTable } from './cards.ts';
import { minutesAt } from './mdx/minutes.ts';
import { isOnPath, pathLessons } from './path.ts';
import { pointCard } from './practice/point-cards.ts';
import { allQuestions, minutesToAnswer } from './practice/questions.ts';

export function interviewCourse(level: Depth): Course {
  const lessons = pathLessons();
  const ofPath = lessons.flatMap((lesson) => lesson.cards);
  // A newcomer begins with these, before any lesson.
  const first = recallTable().filter((card) => !ofPath.includes(card));
  const cards = [...ofPath, ...first.map((card) => ({ ...card, extra: true }))];
  const quizzes = lessons.flatMap((lesson) =>
    lesson.quizzes.map(({ id, depth, card }) => {
      // A question about a card outside the path counts for the lesson that contains the question.
      const about = cards.find((one) => one.id === card) ?? { id: card, lesson: lesson.slug, heading: null };
      return { id, depth, topic: topicOfQuiz(id, about) };
    }),
  );
  const questions = allQuestions();
  const ofPoints = questions.flatMap(({ id, points }) =>
    points.map((point) => ({ ...pointCard(id, point), practice: id, extra: true })),
  );
  return {
    lessons: lessons.map(({ slug, title, sections }) => ({ slug, title, minutes: minutesAt(sections, level) })),
    topics: topics.map((topic) => ({
      id: topic.id,
      title: topic.title,
      inText: topic.inText,
      cards: [
        ...cards.filter((card) => topicOf(card) === topic),
        ...ofPoints.filter(({ practice }) => topic.questions.includes(practice)),
      ],
      quizzes: quizzes.filter((quiz) => quiz.topic === topic),
      questions: questions
        .filter(({ id }) => topic.questions.includes(id))
        .map((question) => ({
          id: question.id,
          points: question.points.length,
          minutes: minutesToAnswer(question),
          extra: !isOnPath(question),
        })),
    })),
  };
}

const byPart = new Map(topics.flatMap((topic) => topic.parts.map((part) => [part, topic] as const)));

/** A card with its lesson and heading. */
export type Place = { readonly id: string; readonly lesson: string; readonly heading: string | null };

export function topicOf({ id, lesson, heading }: Place): Topic | undefined {
  return byPart.get(id) ?? byPart.get(`${lesson}#${heading}`) ?? byPart.get(lesson);
}

/** The topic of its card, unless a topic names the question itself. */
export function topicOfQuiz(id: string, card: Place): Topic | undefined {
  return byPart.get(id) ?? topicOf(card);
}

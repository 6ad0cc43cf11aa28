// Picks from the steps of a plan what its tests compare.
import { chapters, mainLessons } from '#content/path.ts';
import { isQuestionId } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { isDue, isNew } from '#lib/cards/schedule/queue.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { attributes } from '#lib/node/course/mdx/mdx.ts';
import { isDealt } from '#lib/node/course/mdx/minutes.ts';
import { screensOf } from '#lib/node/course/mdx/screens.ts';
import { coreOf, passageAt } from '#lib/node/course/path.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { questionById as quizById } from '#lib/node/course/quiz/bank.ts';
import { keysReadIn } from '#lib/plan/types.ts';
import type { StepWithEarlier } from '#lib/quiz/earlier-question.ts';
import type { Quiz } from '#lib/quiz/quiz.ts';

export const exercisesIn = (steps) => steps.flatMap((step) => (step.kind === 'exercise' ? step.exercise : []));
export const firstAnswers = (steps) => steps.filter((step) => step.kind === 'answer' && !step.isRehearsal);
export const rehearsalsIn = (steps) => steps.filter(({ isRehearsal }) => isRehearsal);
export const answersIn = (steps, id) => steps.filter(({ kind, question }) => kind === 'answer' && question === id);
export const namesIn = (steps) =>
  steps.map(({ kind, slug, question }) => (kind === 'answer' ? question : (slug ?? kind)));
export const withoutCards = (steps) => steps.filter(({ kind }) => kind !== 'cards');
export const anchorsOf = (slug, isMeant = (_) => true) =>
  lessonBySlug(slug).passages.flatMap((passage) => (isDealt(passage) && isMeant(passage) ? passage.anchor : []));
export const allCores = mainLessons.flatMap(coreOf);
export const chapterQuestions = chapters.flatMap(({ question }) => question ?? []);

export const allDealt = mainLessons.flatMap((slug) => anchorsOf(slug).map((anchor) => `${slug}#${anchor}`));
/** The chapters' readings and first answers. */
export const courseIn = (steps) =>
  steps.filter((step) =>
    step.kind === 'lesson'
      ? keysReadIn([step]).every((key) => allDealt.includes(key))
      : firstAnswers([step]).some(({ question }) => chapterQuestions.includes(question)),
  );
export const mistakesIn = ({ cards }) => cards.flatMap(({ id, isMistake }) => (isMistake ? id : []));
export const dueIn = ({ cards, today }) =>
  cards.filter(
    (card) => card.isMistake || (!card.extra && !isQuestionId(card.id) && !isNew(card) && isDue(card.memory, today)),
  );

export const keyToRead = (address) => passageAt(address).key;
export const keysOfPoints = (question, upTo) =>
  questionById(question).points.flatMap(({ level, section }) => (isBeyond(level, upTo) ? [] : keyToRead(section)));

/** The questions on the screens of a step. */
export function questionsShownIn({ kind, id, passages = [], earlier }: StepWithEarlier): readonly Quiz[] {
  if (kind !== 'lesson') return [];
  return screensOf(lessonBySlug(id).tree)
    .flatMap(({ passage, nodes }) => (passages.includes(passage) ? nodes : []))
    .flatMap((node) => (node.name === 'Quiz' ? quizById(attributes(node).id).quiz : []))
    .map((quiz) => (earlier?.replaces === quiz.id ? earlier.quiz : quiz));
}

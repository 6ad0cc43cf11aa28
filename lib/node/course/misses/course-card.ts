// Finds the course's card for a miss. Misses of one idea lead to one card, wherever they happen.
import { generalRules, rulesByCard } from '#content/misses/findings.ts';
import { quizzesWithoutCard, type SameIdea, sharedCards } from '#content/misses/shared-cards.ts';
import { exerciseById } from '#content/puzzles/exercises.ts';
import type { Miss } from '#lib/cards/miss.ts';
import { closersOf, gapById } from '#lib/practice/rubric.ts';
import { allCards, isRetiredCard, quizById } from '../cards.ts';
import { lessonAsking } from '../lessons.ts';
import { pointCardId } from '../practice/point-cards.ts';
import { questionById as practiceById } from '../practice/questions.ts';
import { questionById } from '../quiz/bank.ts';

const faults = [...generalRules, ...Object.values(rulesByCard).flat()];
const shared = Object.entries(sharedCards);

const sharedCardOf = (kind: keyof SameIdea, id: string): string | undefined =>
  shared.find(([, misses]) => misses[kind]?.includes(id))?.[0];

function cardOfQuiz(id: string): string | undefined {
  const quiz = questionById(id)?.quiz;
  if (!quiz || quizzesWithoutCard.includes(id)) return undefined;
  // A retired question's card may be retired too, so it is asked itself. A history is too long for that.
  return quizById(id) || quiz.kind === 'trace' ? (sharedCardOf('quizzes', id) ?? quiz.card) : undefined;
}

function cardOfPoint(questionId: string, pointId: string | undefined): string | undefined {
  const point = practiceById(questionId)?.points.find(({ id }) => id === pointId);
  return point && (sharedCardOf('points', `${questionId}-${point.id}`) ?? pointCardId(questionId, point.id));
}

/** A mistake without a card leads to the point that replaces it in a right answer. */
function cardOfGap(questionId: string, gapId: string): string | undefined {
  const question = practiceById(questionId);
  const gap = question && gapById(question, gapId);
  return gap && (sharedCardOf('mistakes', gap.idea) ?? cardOfPoint(questionId, closersOf(gap)[0]));
}

function cardOfRule(questionId: string, ruleId: string): string | undefined {
  const [mainPoint] = practiceById(questionId)?.points.toSorted((one, two) => two.weight - one.weight) ?? [];
  if (!mainPoint || !faults.includes(ruleId)) return undefined;
  const [cardId] = Object.entries(rulesByCard).find(([, ids]) => ids.includes(ruleId)) ?? [];
  return cardId && !isRetiredCard(cardId) ? cardId : cardOfPoint(questionId, mainPoint.id);
}

/** The card's id. Undefined if the course has no card for it, and miss-text.ts must write one. */
export function cardOfMiss(miss: Miss): string | undefined {
  switch (miss.kind) {
    case 'quiz':
      return cardOfQuiz(miss.id);
    case 'drill':
      return sharedCardOf('drills', miss.id) ?? allCards().find(({ sum }) => sum === miss.id)?.id;
    case 'level':
      return sharedCardOf('puzzles', miss.id);
    case 'exercise':
      return exerciseById(miss.id)?.review?.card;
    case 'prediction':
      return lessonAsking(miss.of, miss.id) && sharedCardOf('demos', miss.of);
    case 'point':
      return cardOfPoint(miss.of, miss.id);
    case 'follow-up':
      return cardOfGap(miss.of, miss.id);
    case 'rule':
      return cardOfRule(miss.of, miss.id);
    case 'attack':
      return undefined;
  }
}

// Saves what a learner does in a lesson: reading it, answering its questions, adding cards to the deck.
import 'server-only';
import { z } from 'zod';
import { scenarioById } from '#content/scenarios/index.ts';
import { type Posed, pose } from '#lib/demo/prediction.ts';
import { cardById } from '#lib/node/course/cards.ts';
import { lessonAsking, lessonBySlug } from '#lib/node/course/lessons.ts';
import { judgeAnswer } from '#lib/node/course/quiz/bank.ts';
import { appendEvent } from '../cards/reviews.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { storePrediction } from '../quiz/predictions.ts';
import { answerFault, storeAnswer } from '../quiz/quiz-answers.ts';
import { action } from '../session/action.ts';

const id = z.uuid();
const name = z.string().min(1).max(80);

const reading = z.strictObject({ slug: name });
const keeping = z.strictObject({ id, cardId: name });
const sureness = z.literal([1, 2, 3]);
const given = z.union([z.number(), z.array(z.int().nonnegative()).max(20)]);
const answer = z.strictObject({ id, quizId: name, given, sureness: sureness.optional() });

const prediction = z.strictObject({ id, demo: name, question: name, given: name, sureness });

/** A lesson's question about a demo; null if no lesson asks it or it has no such option. */
function predictionQuestion({ demo, question, given }: z.output<typeof prediction>): Posed | null {
  const scenario = lessonAsking(demo, question) && scenarioById(demo);
  const posed = scenario ? pose(scenario, question) : null;
  return posed?.options.some((option) => option.id === given) ? posed : null;
}

/** The actions for work that was done at this time. Work that `waited` for the network may be older than a card's reviews. */
export function lessonWorkAt(at: number, waited = false) {
  return {
    read: action(
      reading,
      (viewer, { slug }) => storeLessonRead(viewer.id, slug, at),
      ({ slug }) => (lessonBySlug(slug) ? null : ({ kind: 'no-such-lesson' } as const)),
    ),
    answer: action(
      answer,
      (viewer, input) => storeAnswer(viewer.id, input, at, judgeAnswer),
      (input) => answerFault(input, judgeAnswer),
    ),
    keep: action(
      keeping,
      (viewer, input) => appendEvent(viewer.id, { ...input, kind: 'bring', seenVersion: 'any', waited }, at),
      ({ cardId }) => (cardById(cardId) ? null : ({ kind: 'no-such-card' } as const)),
    ),
    prediction: action(
      prediction,
      // The engine decides what was right, not the page.
      (viewer, input) =>
        storePrediction(viewer.id, { ...input, correct: predictionQuestion(input)?.right === input.given, waited }, at),
      (input) => (predictionQuestion(input) ? null : ({ kind: 'no-such-question' } as const)),
    ),
  };
}

export type LessonActions = ReturnType<typeof lessonWorkAt>;

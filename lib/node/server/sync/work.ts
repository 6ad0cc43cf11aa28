// Checks and saves each kind of work that a learner does outside a review.
import 'server-only';
import * as z from 'zod';
import { scenarioById } from '#content/scenarios/index.ts';
import { isDate } from '#lib/day.ts';
import { cardById } from '#lib/node/course/cards.ts';
import { lessonAsking } from '#lib/node/course/lessons.ts';
import { isKnownLesson } from '#lib/node/course/moved.ts';
import { transact } from '#lib/node/store/database.ts';
import { type Posed, pose } from '#lib/quiz/prediction.ts';
import { notKnown } from '#lib/quiz/quiz.ts';
import type { WorkInputs } from '#lib/sync/operation.ts';
import { saveNote } from '../cards/notes.ts';
import { appendEvent } from '../cards/reviews.ts';
import { saveMiss } from '../cards/save-miss.ts';
import { draftSaver, passSaver, reviewSaver } from '../code/exercises.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { saveConsent } from '../model/consent.ts';
import { endStep } from '../plan/end-step.ts';
import { saveFirstTry } from '../plan/first-try.ts';
import { saveTicks } from '../practice/inputs.ts';
import { addMissedPointCards } from '../practice/interviews.ts';
import { templateSaver } from '../practice/save-template.ts';
import { saveBreak, saveClaim, saveRepair } from '../puzzles/puzzles.ts';
import { storePrediction } from '../quiz/predictions.ts';
import { answerFault, saveAnswer } from '../quiz/save-answer.ts';
import { action } from '../session/action.ts';
import { learnerDay } from '../session/zone.ts';
import { saveDraft } from './drafts.ts';
import { moveSaver } from './save-move.ts';

const id = z.uuid();
const name = z.string().min(1).max(80);

const reading = z.strictObject({ slug: name });
const keeping = z.strictObject({ id, cardId: name });
const sureness = z.literal([0, 1, 2, 3]);
const given = z.union([z.number(), z.array(z.int().nonnegative()).max(20)]);
const answer = z.strictObject({ id, quizId: name, given, sureness: sureness.optional(), round: name.optional() });

const prediction = z.strictObject({ id, demo: name, question: name, given: name, sureness });

/** A lesson's question about a demo; null if no lesson asks it or it has no such option. */
function predictionQuestion({ demo, question, given }: z.output<typeof prediction>): Posed | null {
  const scenario = lessonAsking(demo, question) && scenarioById(demo);
  const posed = scenario ? pose(scenario, question) : null;
  return given === notKnown || posed?.options.some((option) => option.id === given) ? posed : null;
}

const step = z.strictObject({
  date: z.string().refine(isDate),
  at: z.int().min(0).max(100),
  task: z.string().min(1).max(4000).optional(),
  outcome: z.enum(['done', 'moved']),
});

/** Each parses its own input. */
type Savers = Readonly<Record<keyof WorkInputs, (input: never) => Promise<{ readonly kind: string }>>>;

/** Work that `waited` for the network may be older than a card's reviews. */
export function saversFor(operationId: string, at: number, waited: boolean): Savers {
  return {
    miss: (input) => saveMiss(input, operationId, at),
    draft: saveDraft,
    note: saveNote,
    'first-try': saveFirstTry,
    move: moveSaver(waited),
    consent: saveConsent,
    template: templateSaver(at),
    ticks: saveTicks,
    break: saveBreak,
    claim: saveClaim,
    repair: saveRepair,
    'code-review': reviewSaver(operationId, at),
    'code-pass': passSaver(at),
    'code-draft': draftSaver(at, waited),
    step: action(
      step,
      async (viewer, input) => {
        const result = await endStep(viewer.id, input, at);
        if (result.kind === 'saved') await transact(viewer.id, (tx) => addMissedPointCards(tx, at));
        return result;
      },
      // Without a viewer there is no evening.
      (_, who) => (who ? null : ({ kind: 'no-such-step' } as const)),
    ),
    read: action(
      reading,
      (viewer, { slug }) => storeLessonRead(viewer.id, slug, at),
      ({ slug }) => (isKnownLesson(slug) ? null : ({ kind: 'no-such-lesson' } as const)),
    ),
    answer: action(answer, (viewer, input) => saveAnswer(viewer.id, input, at, learnerDay), answerFault),
    keep: action(
      keeping,
      (viewer, input) => appendEvent(viewer.id, { ...input, kind: 'bring', seenVersion: 'any', waited }, at),
      ({ cardId }) => (cardById(cardId) ? null : ({ kind: 'no-such-card' } as const)),
    ),
    prediction: action(
      prediction,
      // The engine decides what was right, not the page.
      (viewer, input) =>
        storePrediction(viewer.id, { ...input, correct: predictionQuestion(input)?.right === input.given }, at),
      (input) => (predictionQuestion(input) ? null : ({ kind: 'no-such-question' } as const)),
    ),
  };
}

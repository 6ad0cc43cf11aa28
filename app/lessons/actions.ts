'use server';
// The server actions of a lesson. Without a network, the same work arrives later through /api/reviews.
import { type LessonActions, lessonWorkAt } from '#lib/node/server/sync/work.ts';

export const markRead: LessonActions['read'] = async (input) => lessonWorkAt(Date.now()).read(input);

export const saveAnswer: LessonActions['answer'] = async (input) => lessonWorkAt(Date.now()).answer(input);

/** Adds a card to today's review. Needs no version, because it changes when the card is asked and not its memory. */
export const keepCard: LessonActions['keep'] = async (input) => lessonWorkAt(Date.now()).keep(input);

/** Saves what a learner predicted before a demo ran. */
export const savePrediction: LessonActions['prediction'] = async (input) => lessonWorkAt(Date.now()).prediction(input);

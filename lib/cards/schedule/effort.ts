// How long a review takes. A card has up to about 70 words to read, and the learner thinks between question and answer.
// This is an estimate for planning, not a measurement of the learner.
import { type Card, isQuestionId } from '../card.ts';

export const secondsPerCard = 20;

/** One grade of a card that the learner has seen before. */
export const secondsKnown = 15;
/** The first grade of a new card, which takes longer to read. Repetitions on the same evening count as seen before. */
export const secondsNew = 30;

/** Another look at the picture of a card's answer. */
const secondsForPicture = 3;

/** One grade. A missed question is never new to the learner, and its extra time already covers reading all of it. */
export function secondsToGrade(card: Pick<Card, 'id' | 'extraSeconds' | 'picture'>, isNew: boolean): number {
  const { id, extraSeconds = 0, picture } = card;
  if (isQuestionId(id)) return secondsKnown + extraSeconds;
  return (isNew ? secondsNew : secondsKnown + (picture ? secondsForPicture : 0)) + extraSeconds;
}

/** What the question of a missed point adds on average. A forecast cannot know which points will be missed. */
export const extraSecondsOfPoint = 22;

/** The 70 words of an ordinary card. */
const ordinaryCharacters = 450;
/** About 240 words a minute. */
const charactersPerSecond = 25;
/** Learners skim a card that is longer still. */
const maxExtraSeconds = 300;

/** The time to read what a card has beyond an ordinary one, once in an evening. */
export function extraSecondsFor(characters: number): number {
  return Math.min(maxExtraSeconds, Math.max(0, Math.round((characters - ordinaryCharacters) / charactersPerSecond)));
}

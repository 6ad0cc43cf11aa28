// How long a review takes. A card has up to about 70 words to read, and the learner thinks between question and answer.
// This is an estimate for planning, not a measurement of the learner.

export const secondsPerCard = 20;

/** Minutes for this many cards: whole, and at least one. */
export function minutesFor(cards: number): number {
  return Math.max(1, Math.round((cards * secondsPerCard) / 60));
}

/** One grade of a card that the learner has seen before. */
export const secondsKnown = 15;
/** The first grade of a new card, which takes longer to read. Repetitions on the same evening count as seen before. */
export const secondsNew = 30;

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

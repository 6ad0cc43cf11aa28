// How sure a learner says they are. Apart from the calibration, which a lesson does not need.

/** 1 a guess, 2 fairly sure, 3 certain. */
export const statedSurenesses = [1, 2, 3] as const;
export type StatedSureness = (typeof statedSurenesses)[number];

/** The learner was asked, and did not say. Such an answer is in no row of the calibration. */
export const notStated = 0;
export type Sureness = StatedSureness | typeof notStated;

export const surenessWords: Readonly<Record<StatedSureness, string>> = { 1: 'A guess', 2: 'Fairly sure', 3: 'Certain' };

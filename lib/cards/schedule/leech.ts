// A leech is a card that the learner keeps forgetting. Repeating it does not help, so the review offers other ways to
// learn it.
import type { Memory } from './schedule.ts';

export const leechLapses = 6;

export const isLeech = ({ lapses }: Memory): boolean => lapses >= leechLapses;

/** Whether the card is a leech, or may become one before the browser hears from the server again. */
export const mayBecomeLeech = ({ lapses }: Memory): boolean => lapses >= leechLapses - 2;

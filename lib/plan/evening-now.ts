// An evening that was begun, with how far the learner has come in each step.
import type { Step } from './types.ts';

export type StepNow = {
  readonly step: Step;
  /** The step's cards with the mistakes made since it was planned. */
  readonly widened?: Step;
  /** For a lesson: its slug and passages as stored. They differ from the step's if the text has moved since. */
  readonly planned?: { readonly slug: string; readonly passages: readonly string[] };
  /** For a lesson that an older release planned: the headings at which it starts and stops. */
  readonly from?: string | null;
  readonly until?: string | null;
  readonly state: 'open' | 'done' | 'moved';
  /** For an answer: its interview has begun, and has not ended. */
  readonly isUnderWay?: boolean;
  /** The finished part, from 0 to 1. */
  readonly done: number;
  /** For a step with cards: the cards still to be asked tonight. */
  readonly cardsLeft: readonly string[];
};

export type EveningNow = { readonly date: string; readonly startedAt: number; readonly steps: readonly StepNow[] };

export const isOpen = ({ state }: StepNow): boolean => state === 'open';

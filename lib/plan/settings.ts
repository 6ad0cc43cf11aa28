// The settings that a plan accepts, with messages for the learner.
import { defaultDepth } from '#lib/cards/depth.ts';
import { addDays, daysBetween, isDate } from '#lib/day.ts';
import { isImminent } from './dates.ts';
import { defaultDays, defaultMinutes, type PlanSettings } from './types.ts';

/** The choices on the page. An older plan may have another number. */
export const minutesOffered = [15, 25, 40, 60] as const;
/** For an interview today or tomorrow, `minutes` is all the time that the learner has. */
export const sittingsOffered = [30, 60, 120] as const;
/** The longest is not offered. Its parts fill the minutes that a learner's earlier work frees. */
export const sittingLengths = [...sittingsOffered, 180] as const;
export type SittingLength = (typeof sittingLengths)[number];
export const defaultSitting = 60;
export const maxMinutes = 180;

type Started = PlanSettings & { readonly startedOn: string };

/** Whether the minutes of this plan were meant for one sitting. */
export const isOneSitting = ({ interview, startedOn }: Started): boolean => isImminent(interview, startedOn);

/** The minutes with which this plan goes on after its interview. More than the page offers was a last effort. */
export const minutesPerEvening = (plan: Started): number =>
  isOneSitting(plan) || plan.minutes > Math.max(...minutesOffered) ? defaultMinutes : plan.minutes;

/** The first day of a plan that is saved today. For an interview today or tomorrow it is a new plan, of one sitting. */
export const startFor = (interview: string | null, today: string, startedOn: string): string =>
  isImminent(interview, today) ? today : startedOn;

export const maxDays = 365;

/** What the form proposes. */
export function defaultSettings(today: string): PlanSettings {
  return { interview: addDays(today, defaultDays), minutes: defaultMinutes, level: defaultDepth };
}

/** Why there can be no plan for this date, or null. */
export function dateFault(interview: string, today: string): string | null {
  if (!isDate(interview)) return 'Choose a date, or “No date yet”.';
  const days = daysBetween(today, interview);
  if (days < 0) return 'Choose today or later.';
  return days > maxDays ? 'Choose a date within a year.' : null;
}

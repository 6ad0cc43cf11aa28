// The steps of the course on their evenings: the chapters, the reserved steps and the leftovers. They get the minutes
// that the cards' share leaves.
import { afterSteps } from '../adjusted.ts';
import { wholeMinutes } from '../minutes.ts';
import { defaultMinutes, lessonsIn, type PlanSettings, type Progress } from '../types.ts';
import { chooseChapters } from './chapter-choice.ts';
import type { Schedule } from './chapters.ts';
import { restOf } from './extras.ts';
import { type LeftoverRoom, withLeftovers } from './leftovers.ts';
import { keepingPromise } from './promise.ts';
import { reservedSteps } from './reserved.ts';
import type { Load } from './review-load.ts';

export type Outlook = {
  /** `interview` is null unless it lies ahead. */
  readonly settings: PlanSettings;
  readonly minutesTonight: number;
  /** One for each evening, tonight's included. */
  readonly load: Readonly<Load>;
  /** How many of the evenings teach. The others practise, and take only the chapters that are left over. */
  readonly teaching: number;
  /** For tonight's open mistakes, which are part of the load. */
  readonly mistakeSeconds: number;
  /** For the cards that fade before the interview, if they were all asked tonight. */
  readonly fadedSeconds: number;
};

export const minutesFor = (seconds: number): number => (seconds > 0 ? wholeMinutes(seconds / 60) : 0);

/** Cards keep this share of an evening, if that many wait. */
const shareForCards = 1 / 5;
/** Beside a fifth, a shorter evening than the default has too little room for an answer and any reading. */
const shareIfShort = 1 / 7;

/** The cards' share where they cannot catch up later: on the last evenings, and in a plan that is short of time. */
const largeShare = 2 / 5;

export const usualForCards = ({ settings: { minutes } }: Outlook): number =>
  wholeMinutes(minutes * (minutes < defaultMinutes ? shareIfShort : shareForCards));

export const largeForCards = ({ settings: { minutes } }: Outlook): number => wholeMinutes(minutes * largeShare);

export const minutesAt = (outlook: Outlook, at: number): number =>
  at === 0 ? outlook.minutesTonight : outlook.settings.minutes;

/** A coming evening keeps the whole share, so that it has room for more cards than expected. */
export const shareOf = ({ load, teaching, fadedSeconds }: Outlook, at: number, share: number): number =>
  at > 0 ? share : Math.min(share, minutesFor(load[0]! + (teaching > 0 ? 0 : fadedSeconds)));

/** A plan is short of time if it cuts a chapter, or has to teach on the evenings that are meant for practice. */
function isShortOfTime(progress: Progress, outlook: Outlook, schedule: Schedule): boolean {
  if (outlook.settings.interview === null) return false;
  const { chapters } = afterSteps({ ...progress, cards: [] }, schedule.flat());
  return chapters.flatMap(restOf).length > 0 || lessonsIn(schedule.slice(outlook.teaching).flat()).length > 0;
}

/** `urgent` is the cards' share beside leftovers and extras. */
type CourseSteps = { readonly schedule: Schedule; readonly urgent: number };

export function courseSteps(progress: Progress, outlook: Outlook): CourseSteps {
  const { settings, load, mistakeSeconds } = outlook;
  const hasEnd = settings.interview !== null;
  const usual = usualForCards(outlook);
  const forMistakes = minutesFor(mistakeSeconds);
  const evenings = load.map((_, at) => {
    const forCards = shareOf(outlook, at, usual);
    return { minutes: minutesAt(outlook, at), forCards, forMistakes: Math.min(forCards, at > 0 ? usual : forMistakes) };
  });
  const reserved = reservedSteps(progress, settings.interview, load.length);
  const main = chooseChapters(progress, { evenings, usual: settings.minutes - usual, hasEnd }, reserved);
  const urgent = isShortOfTime(progress, outlook, main) ? largeForCards(outlook) : usual;
  const rooms = evenings.map(
    (room, at): LeftoverRoom => ({
      ...room,
      forUrgentCards: Math.max(shareOf(outlook, at, urgent), at > 0 ? 0 : forMistakes),
      forAllCards: shareOf(outlook, at, largeForCards(outlook)),
    }),
  );
  const schedule = withLeftovers(main, { progress, hasEnd, rooms });
  return { schedule: keepingPromise(schedule, progress, settings, evenings), urgent };
}

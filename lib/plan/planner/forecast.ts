// Plays through the evenings until the interview, with the cards that each is expected to bring.
import { extraSecondsOfPoint, secondsKnown } from '#lib/cards/schedule/effort.ts';
import { addDays, daysBetween } from '#lib/day.ts';
import { afterSteps } from '../adjusted.ts';
import { middleOf, mockMinutes } from '../dates.ts';
import { minutesOf, wholeMinutes } from '../minutes.ts';
import { cardsReadIn, defaultMinutes, lessonsIn, type PlanSettings, type Progress, type Step } from '../types.ts';
import { chooseChapters } from './chapter-choice.ts';
import { fillEvening, type Occasion } from './evening.ts';
import { restOf } from './extras.ts';
import { reservedSteps } from './reserved.ts';
import { addNewCards, type Load } from './review-load.ts';

/** `steps` follow the cards. */
export type Filled = { readonly reviewMinutes: number; readonly steps: readonly Step[] };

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

/** The points that a first answer misses become cards. */
const cardsPerAnswer = 1.5;
/** A mock that the learner took by themselves a little early counts as the one in the middle. */
const daysEarly = 2;
/** The mock in the middle is of no use shortly before the last one. */
const minDaysBetweenMocks = 4;

const minutesFor = (seconds: number): number => (seconds > 0 ? wholeMinutes(seconds / 60) : 0);

/** Cards keep this share of an evening, if that many wait. */
const shareForCards = 1 / 5;
/** Beside a fifth, a shorter evening than the default has too little room for an answer and any reading. */
const shareIfShort = 1 / 7;

/** The cards' share where they cannot catch up later: on the last evenings, and in a plan that is short of time. */
const largeShare = 2 / 5;

const usualForCards = ({ settings: { minutes } }: Outlook): number =>
  wholeMinutes(minutes * (minutes < defaultMinutes ? shareIfShort : shareForCards));

/** A coming evening keeps the whole share, so that more cards than expected break no promise. */
const shareOf = ({ load }: Outlook, at: number, share: number): number =>
  at > 0 ? share : Math.min(share, minutesFor(load[0]!));

const keptForCards = (outlook: Outlook, at: number): number => shareOf(outlook, at, usualForCards(outlook));

const minutesAt = (outlook: Outlook, at: number): number =>
  at === 0 ? outlook.minutesTonight : outlook.settings.minutes;

/** The chapters and the reserved steps of each evening. */
function scheduleOf(progress: Progress, outlook: Outlook): readonly (readonly Step[])[] {
  const { settings, load, mistakeSeconds } = outlook;
  const evenings = load.map((_, at) => {
    const forCards = keptForCards(outlook, at);
    return {
      minutes: minutesAt(outlook, at),
      forCards,
      forMistakes: at === 0 ? Math.min(forCards, minutesFor(mistakeSeconds)) : forCards,
    };
  });
  const rooms = { evenings, usual: settings.minutes - usualForCards(outlook), hasEnd: settings.interview !== null };
  return chooseChapters(progress, rooms, reservedSteps(progress, settings.interview, load.length));
}

/** A plan is short of time if it cuts a chapter, or has to teach on the evenings that are meant for practice. */
function isShortOfTime(progress: Progress, outlook: Outlook, schedule: readonly (readonly Step[])[]): boolean {
  if (outlook.settings.interview === null) return false;
  const { chapters } = afterSteps({ ...progress, cards: [] }, schedule.flat());
  return chapters.flatMap(restOf).length > 0 || lessonsIn(schedule.slice(outlook.teaching).flat()).length > 0;
}

/** The mock in the middle of a plan waits for an evening with room to spare. */
function middleMock(interview: string | null, occasion: Occasion): readonly Step[] {
  const { date, minutes, keptMinutes, cardMinutes, planned, progress } = occasion;
  const { startedOn, lastMock, questions } = progress;
  if (interview === null || questions.every(({ needs }) => needs.length > 0)) return [];
  const middle = middleOf(startedOn, interview);
  if (middle === null || date < middle || daysBetween(date, interview) <= minDaysBetweenMocks) return [];
  if (lastMock !== null && daysBetween(lastMock, middle) <= daysEarly) return [];
  const forCards = planned.length === 0 ? keptMinutes : Math.max(keptMinutes, cardMinutes);
  return minutesOf(planned) + forCards + mockMinutes <= minutes ? [{ kind: 'mock', minutes: mockMinutes }] : [];
}

export function forecast(start: Progress, outlook: Outlook): readonly Filled[] {
  const { settings, teaching, mistakeSeconds } = outlook;
  const load = [...outlook.load];
  const schedule = scheduleOf(start, outlook);
  const isShort = isShortOfTime(start, outlook, schedule);
  const large = wholeMinutes(settings.minutes * largeShare);
  let progress: Progress = { ...start, cards: [] };
  let { fadedSeconds } = outlook;
  return load.map((_, at): Filled => {
    const date = addDays(start.today.date, at);
    const dueSeconds = load[at]!;
    const practises = at >= teaching;
    const keptMinutes = keptForCards(outlook, at);
    const forMistakes = at === 0 ? minutesFor(mistakeSeconds) : 0;
    const wanted = minutesFor(dueSeconds) + (practises ? minutesFor(fadedSeconds) : 0);
    const occasion: Occasion = {
      date,
      minutes: minutesAt(outlook, at),
      keptMinutes,
      urgentMinutes: Math.max(forMistakes, isShort ? shareOf(outlook, at, large) : Math.min(1, keptMinutes)),
      cardMinutes: Math.max(minutesFor(dueSeconds), Math.min(wanted, large)),
      planned: schedule[at]!,
      dealt: new Set(lessonsIn(schedule.slice(at).flat())),
      practises,
      isLast: settings.interview !== null && at === load.length - 1,
      progress,
    };
    const steps = fillEvening({
      ...occasion,
      planned: [...occasion.planned, ...middleMock(settings.interview, occasion)],
    });
    const reviewMinutes = Math.min(wanted, occasion.minutes - minutesOf(steps));
    const learnt = cardsReadIn(progress, steps).length;
    const missed = cardsPerAnswer * steps.filter((step) => step.kind === 'answer' && !step.isRehearsal).length;
    addNewCards(load, at, learnt);
    addNewCards(load, at + 1, missed);
    const leftOver = Math.max(0, dueSeconds - 60 * reviewMinutes - 30);
    if (at + 1 < load.length) load[at + 1]! += leftOver + missed * (secondsKnown + extraSecondsOfPoint);
    fadedSeconds = practises
      ? fadedSeconds / 2
      : fadedSeconds + ((learnt + missed) * secondsKnown + missed * extraSecondsOfPoint) / 2;
    progress = afterSteps(progress, steps, date);
    return { reviewMinutes, steps };
  });
}

// Plays through the evenings until the interview, with the cards that each is expected to bring.
import { extraSecondsOfPoint, secondsKnown } from '#lib/cards/schedule/effort.ts';
import { addDays, daysBetween } from '#lib/day.ts';
import { afterSteps } from '../adjusted.ts';
import { middleOf, mockMinutes } from '../dates.ts';
import { minutesOf } from '../minutes.ts';
import { cardsReadIn, lessonsIn, type Progress, type Step } from '../types.ts';
import {
  courseSteps,
  largeForCards,
  minutesAt,
  minutesFor,
  type Outlook,
  shareOf,
  usualForCards,
} from './course-steps.ts';
import { fillEvening, type Occasion } from './evening.ts';
import { addNewCards } from './review-load.ts';

/** `steps` follow the cards. Those that are not `promised` only fill spare minutes. */
export type Filled = { readonly reviewMinutes: number } & Readonly<Record<'steps' | 'promised', readonly Step[]>>;

/** The points that a first answer misses become cards. */
const cardsPerAnswer = 1.5;
/** A mock that the learner took by themselves a little early counts as the one in the middle. */
const daysEarly = 2;
/** The mock in the middle is of no use shortly before the last one. */
const minDaysBetweenMocks = 4;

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
  const { settings, teaching } = outlook;
  const load = [...outlook.load];
  const { schedule, urgent } = courseSteps(start, outlook);
  const large = largeForCards(outlook);
  let progress: Progress = { ...start, cards: [] };
  let { fadedSeconds } = outlook;
  return load.map((_, at): Filled => {
    const date = addDays(start.today.date, at);
    const dueSeconds = load[at]!;
    const practises = at >= teaching;
    const wanted = minutesFor(dueSeconds) + (practises ? minutesFor(fadedSeconds) : 0);
    const occasion: Occasion = {
      date,
      minutes: minutesAt(outlook, at),
      keptMinutes: shareOf(outlook, at, usualForCards(outlook)),
      cardMinutes: Math.max(minutesFor(dueSeconds), Math.min(wanted, large), shareOf(outlook, at, urgent)),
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
    return { reviewMinutes, steps, promised: occasion.planned };
  });
}

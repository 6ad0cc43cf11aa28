// Plays through the evenings until the interview, to see whether a choice of parts fits.
import { addDays, daysBetween } from '#lib/day.ts';
import { secondsFor, secondsForNew } from './card-choice.ts';
import { middleOf, minMockMinutes, mockMinutes, reviewEvenings } from './dates.ts';
import { type Filled, minutesForDue, type Occasion, rehearse, teach } from './evening.ts';
import { afterAnswers } from './question-choice.ts';
import { addNewCards, type Load } from './review-load.ts';
import type { Task } from './tasks.ts';
import { type PlanSettings, type PracticeQuestion, type Progress, passageKey } from './types.ts';

export type Outlook = Pick<Progress, 'today' | 'startedOn' | 'questions' | 'puzzles' | 'lastMock'> & {
  /** `interview` is null unless it lies ahead. */
  readonly settings: PlanSettings;
  readonly minutesTonight: number;
  /** One for each evening, tonight's included. */
  readonly load: Readonly<Load>;
  /** For the cards that fade before the interview, if they were all asked tonight. */
  readonly fadedSeconds: number;
  /** Even if it is one of the last evenings: the learner has nothing to rehearse, or asks for more. */
  readonly teachesTonight: boolean;
};

export type PlanForecast = {
  readonly evenings: readonly Filled[];
  readonly fits: boolean;
  /** Evenings that could still teach after the last task. */
  readonly spareEvenings: number;
};

/** The points that a first answer misses become cards. */
const cardsPerAnswer = 1.5;
/** A mock that the learner took by themselves a little early counts as the one in the middle. */
const daysEarly = 2;
/** Evenings of this length have no room for cards beside a mock, however long it waits. */
const tooShortForBoth = mockMinutes + 5;

function isMockDue(
  { startedOn, settings: { interview, minutes: usual } }: Outlook,
  { date, minutes, dueSeconds }: Omit<Occasion, 'hasMock'>,
  lastMock: string | null,
): boolean {
  if (interview === null || minutes < minMockMinutes) return false;
  const left = daysBetween(date, interview);
  const reviews = reviewEvenings(startedOn, interview);
  if (left <= reviews) return left === 1 && lastMock !== date;
  const middle = middleOf(startedOn, interview);
  if (middle === null || date < middle || (lastMock !== null && daysBetween(lastMock, middle) <= daysEarly))
    return false;
  return usual < tooShortForBoth || minutesForDue(dueSeconds) + mockMinutes <= minutes;
}

export function forecast(outlook: Outlook, tasks: readonly Task[], mayRepeat: boolean): PlanForecast {
  const { today, startedOn, settings, teachesTonight } = outlook;
  const load = [...outlook.load];
  const reviews = settings.interview === null ? 0 : reviewEvenings(startedOn, settings.interview);
  const read = new Set<string>();
  const isTaught = ({ needs }: PracticeQuestion): boolean => needs.every(({ id }) => read.has(id));
  let { questions, lastMock, puzzles, fadedSeconds } = outlook;
  let queue = tasks;
  const evenings = load.map((_, at): Filled => {
    const date = addDays(today.date, at);
    const minutes = at === 0 ? outlook.minutesTonight : settings.minutes;
    const facts = { date, minutes, dueSeconds: load[at]!, questions };
    const teaches = load.length - at > reviews || (at === 0 && teachesTonight);
    const occasion = { ...facts, hasMock: questions.some(isTaught) && isMockDue(outlook, facts, lastMock) };
    const filled = teaches
      ? teach(occasion, queue, { puzzle: puzzles[0], mayRepeat })
      : rehearse(occasion, fadedSeconds);
    const { taken, steps, reviewMinutes } = filled;
    const learnt = taken.filter(({ kind }) => kind === 'card').length;
    const missed =
      cardsPerAnswer * taken.filter((task) => task.kind === 'activity' && task.step.kind === 'answer').length;
    addNewCards(load, at, learnt);
    addNewCards(load, at + 1, missed);
    const leftOver = Math.max(0, occasion.dueSeconds - 60 * reviewMinutes - 30);
    if (at + 1 < load.length) load[at + 1]! += leftOver + (load.length - at - 1 > reviews ? missed * secondsForNew : 0);
    fadedSeconds = teaches ? fadedSeconds + ((learnt + missed) * secondsFor(0.9)) / 2 : fadedSeconds / 2;
    for (const task of taken) if (task.kind === 'passage') read.add(passageKey(task.lesson, task.anchor));
    if (occasion.hasMock) lastMock = date;
    if (steps.some(({ kind }) => kind === 'puzzle')) puzzles = puzzles.slice(1);
    if (taken.length > 0) queue = queue.filter((task) => !taken.includes(task));
    questions = afterAnswers(questions, steps, date);
    return filled;
  });
  const used = evenings.findLastIndex(({ taken }) => taken.length > 0) + 1;
  return { evenings, fits: queue.length === 0, spareEvenings: evenings.length - reviews - used };
}

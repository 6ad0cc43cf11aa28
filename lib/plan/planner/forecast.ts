// Plays through the evenings until the interview, with the cards that each is expected to bring.
import { extraSecondsOfPoint, secondsKnown } from '#lib/cards/schedule/effort.ts';
import { addDays, daysBetween } from '#lib/day.ts';
import { afterSteps } from '../adjusted.ts';
import { middleOf, mockMinutes } from '../dates.ts';
import { minutesOf, wholeMinutes } from '../minutes.ts';
import { withShortReturns } from '../question-choice.ts';
import { cardsReadIn, defaultMinutes, lessonsIn, type PlanSettings, type Progress, type Step } from '../types.ts';
import { chooseChapters } from './chapter-choice.ts';
import { type Filled, type Occasion, practise, rehearse, teach } from './evening.ts';
import { addNewCards, type Load } from './review-load.ts';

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
  /** For the other cards that wait tonight and were graded only once. */
  readonly firstReviewSeconds: number;
  /** For the cards that fade before the interview, if they were all asked tonight. */
  readonly fadedSeconds: number;
  /** Whether tonight is all the time that the plan has. */
  readonly isLastMinute: boolean;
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

const usualForCards = ({ settings: { minutes } }: Outlook): number =>
  wholeMinutes(minutes * (minutes < defaultMinutes ? shareIfShort : shareForCards));

/** A coming evening keeps the whole share, so that more cards than expected break no promise. */
function keptForCards(outlook: Outlook, at: number): number {
  return at > 0 ? usualForCards(outlook) : Math.min(usualForCards(outlook), minutesFor(outlook.load[0]!));
}

const minutesAt = (outlook: Outlook, at: number): number =>
  at === 0 ? outlook.minutesTonight : outlook.settings.minutes;

/** A mock needs room for the cards that open its evening. */
const holdsMock = (outlook: Outlook, at: number): boolean =>
  minutesAt(outlook, at) >= mockMinutes + keptForCards(outlook, at);

function chaptersOf(progress: Progress, outlook: Outlook): readonly (readonly Step[])[] {
  const { settings, load, teaching, mistakeSeconds, isLastMinute } = outlook;
  const evenings = load.map((_, at) => {
    const forCards = keptForCards(outlook, at);
    const isMockOpen = at > 0 || progress.lastMock !== progress.today.date;
    const hasMock = at >= teaching && at === load.length - 1 && isMockOpen && holdsMock(outlook, at);
    return {
      minutes: minutesAt(outlook, at) - (hasMock ? mockMinutes : 0),
      forCards,
      forMistakes: at === 0 ? Math.min(forCards, minutesFor(mistakeSeconds)) : forCards,
    };
  });
  const rooms = {
    evenings,
    usual: settings.minutes - usualForCards(outlook),
    hasEnd: settings.interview !== null,
    // Short evenings put off many cards, and the last ones are their only chance.
    withRests: settings.minutes < defaultMinutes ? teaching : load.length,
  };
  return chooseChapters(progress, rooms, isLastMinute);
}

function mockOf(
  { settings: { interview }, isLastMinute }: Outlook,
  { date, minutes, dueMinutes, keptMinutes, chapters, progress }: Occasion,
  teaches: boolean,
): readonly Step[] {
  const { startedOn, lastMock, questions } = progress;
  if (interview === null || questions.every(({ needs }) => needs.length > 0)) return [];
  const mock: Step = { kind: 'mock', minutes: mockMinutes };
  const left = daysBetween(date, interview);
  const last = left === 1 && lastMock !== date ? [mock] : [];
  if (!teaches) return last;
  // A learner who asks for a longer last evening keeps its mock, if the chapters leave room.
  if (isLastMinute) return minutesOf([...chapters, mock]) + keptMinutes <= minutes ? last : [];
  const middle = middleOf(startedOn, interview);
  if (middle === null || date < middle || left <= minDaysBetweenMocks) return [];
  if (lastMock !== null && daysBetween(lastMock, middle) <= daysEarly) return [];
  return chapters.length === 0 || minutesOf(chapters) + dueMinutes + mock.minutes <= minutes ? [mock] : [];
}

/** Tonight's cards that come before second answers. */
function urgentSecondsOf(
  { load, teaching, mistakeSeconds, firstReviewSeconds }: Outlook,
  chapters: readonly (readonly Step[])[],
): number {
  if (lessonsIn(chapters.slice(teaching).flat()).length === 0) return mistakeSeconds;
  // The last evenings must teach, so they have little time to catch up. Cards that were graded once fade fastest.
  return teaching > 0 ? mistakeSeconds + firstReviewSeconds : load[0]!;
}

export function forecast(start: Progress, outlook: Outlook): readonly Filled[] {
  const { settings, teaching, isLastMinute } = outlook;
  const load = [...outlook.load];
  const chapters = chaptersOf(start, outlook);
  const urgentSeconds = urgentSecondsOf(outlook, chapters);
  let progress: Progress = { ...start, cards: [] };
  let { fadedSeconds } = outlook;
  return load.map((_, at): Filled => {
    const date = addDays(start.today.date, at);
    const dueSeconds = load[at]!;
    const whole: Occasion = {
      date,
      minutes: minutesAt(outlook, at),
      dueMinutes: minutesFor(dueSeconds),
      keptMinutes: keptForCards(outlook, at),
      restsWait: !isLastMinute && settings.minutes < defaultMinutes,
      // Mistakes come before second answers, and a short evening has no fewer of them.
      urgentMinutes: at === 0 ? minutesFor(urgentSeconds) : wholeMinutes(settings.minutes * shareForCards),
      chapters: chapters[at]!,
      dealt: new Set(lessonsIn(chapters.slice(at).flat())),
      isLast: settings.interview !== null && at === load.length - 1,
      progress,
      isLastMinute,
    };
    const mock = holdsMock(outlook, at) ? mockOf(outlook, whole, at < teaching) : [];
    const occasion = { ...whole, minutes: whole.minutes - minutesOf(mock) };
    const { reviewMinutes, steps } =
      at < teaching ? teach(occasion) : (whole.isLast ? rehearse : practise)(occasion, minutesFor(fadedSeconds));
    const learnt = cardsReadIn(progress, steps).length;
    const missed = cardsPerAnswer * steps.filter((step) => step.kind === 'answer' && !step.isRehearsal).length;
    addNewCards(load, at, learnt);
    addNewCards(load, at + 1, missed);
    const leftOver = Math.max(0, dueSeconds - 60 * reviewMinutes - 30);
    if (at + 1 < load.length) load[at + 1]! += leftOver + missed * (secondsKnown + extraSecondsOfPoint);
    fadedSeconds =
      at < teaching
        ? fadedSeconds + ((learnt + missed) * secondsKnown + missed * extraSecondsOfPoint) / 2
        : fadedSeconds / 2;
    progress = afterSteps(progress, [...steps, ...mock], date);
    if (at === 0) progress = { ...progress, questions: withShortReturns(progress.questions) };
    return { reviewMinutes, steps: [...steps, ...mock] };
  });
}

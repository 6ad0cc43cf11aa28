// Plays through the evenings until the interview, with the cards that each is expected to bring.
import { secondsKnown, secondsNew } from '#lib/cards/schedule/effort.ts';
import { addDays, daysBetween } from '#lib/day.ts';
import { afterSteps } from './adjusted.ts';
import { chooseChapters } from './chapter-choice.ts';
import { middleOf, mockMinutes } from './dates.ts';
import { type Filled, type Occasion, practise, rehearse, teach } from './evening.ts';
import { minutesOf, wholeMinutes } from './minutes.ts';
import { addNewCards, type Load } from './review-load.ts';
import { cardsReadIn, type PlanSettings, type Progress, type Step } from './types.ts';

export type Outlook = {
  /** `interview` is null unless it lies ahead. */
  readonly settings: PlanSettings;
  readonly minutesTonight: number;
  /** One for each evening, tonight's included. */
  readonly load: Readonly<Load>;
  /** How many of the evenings teach. The others practise. */
  readonly teaching: number;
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

/** The minutes that cards keep beside a chapter. A second answer can take some of them. */
const keptForCards = (minutes: number): number => Math.max(1, Math.floor(minutes / 10));

function chaptersOf(progress: Progress, outlook: Outlook): readonly (readonly Step[])[] {
  const { settings, minutesTonight, load, teaching, isLastMinute } = outlook;
  const forCards = keptForCards(settings.minutes);
  const tonight = { minutes: minutesTonight, forCards: Math.min(forCards, minutesFor(load[0]!)) };
  const evenings = Array.from({ length: teaching }, (_, at) =>
    at === 0 ? tonight : { minutes: settings.minutes, forCards },
  );
  const rooms = { evenings, usual: settings.minutes - forCards, hasEnd: settings.interview !== null };
  return chooseChapters(progress, rooms, isLastMinute);
}

/** `chapters` is undefined on an evening that does not teach. */
function mockOf(
  { settings: { interview }, isLastMinute }: Outlook,
  { date, minutes, dueMinutes, progress }: Occasion,
  chapters: readonly Step[] | undefined,
): readonly Step[] {
  const { startedOn, lastMock, questions } = progress;
  if (interview === null || minutes < mockMinutes || questions.every(({ needs }) => needs.length > 0)) return [];
  const mock: Step = { kind: 'mock', minutes: mockMinutes };
  const left = daysBetween(date, interview);
  const last = left === 1 && lastMock !== date ? [mock] : [];
  if (!chapters) return last;
  // A learner who asks for a longer last evening keeps its mock, if the chapters leave room.
  if (isLastMinute) return minutesOf([...chapters, mock]) <= minutes ? last : [];
  const middle = middleOf(startedOn, interview);
  if (middle === null || date < middle || left <= minDaysBetweenMocks) return [];
  if (lastMock !== null && daysBetween(lastMock, middle) <= daysEarly) return [];
  return chapters.length === 0 || minutesOf(chapters) + dueMinutes + mock.minutes <= minutes ? [mock] : [];
}

export function forecast(start: Progress, outlook: Outlook): readonly Filled[] {
  const { settings, teaching, isLastMinute } = outlook;
  const load = [...outlook.load];
  const chapters = chaptersOf(start, outlook);
  let progress: Progress = { ...start, cards: [] };
  let { fadedSeconds } = outlook;
  return load.map((_, at): Filled => {
    const date = addDays(start.today.date, at);
    const dueSeconds = load[at]!;
    const minutes = at === 0 ? outlook.minutesTonight : settings.minutes;
    const whole = { date, minutes, dueMinutes: minutesFor(dueSeconds), progress, isLastMinute };
    const mock = mockOf(outlook, whole, chapters[at]);
    const occasion = { ...whole, minutes: minutes - minutesOf(mock) };
    const dealt = chapters
      .slice(at)
      .flatMap((steps) => steps.flatMap((step) => (step.kind === 'lesson' ? step.slug : [])));
    const { reviewMinutes, steps } =
      at < teaching
        ? teach(occasion, chapters[at]!, new Set(dealt))
        : (at === load.length - 1 ? rehearse : practise)(occasion, minutesFor(fadedSeconds));
    const learnt = cardsReadIn(progress, steps).length;
    const missed = cardsPerAnswer * steps.filter((step) => step.kind === 'answer' && !step.isRehearsal).length;
    addNewCards(load, at, learnt);
    addNewCards(load, at + 1, missed);
    const leftOver = Math.max(0, dueSeconds - 60 * reviewMinutes - 30);
    if (at + 1 < load.length) load[at + 1]! += leftOver + (at + 1 < teaching ? missed * secondsNew : 0);
    fadedSeconds = at < teaching ? fadedSeconds + ((learnt + missed) * secondsKnown) / 2 : fadedSeconds / 2;
    progress = afterSteps(progress, [...steps, ...mock], date);
    return { reviewMinutes, steps: [...steps, ...mock] };
  });
}

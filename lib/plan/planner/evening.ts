// Fills one evening around its chapters and reserved steps. The minutes that they leave go to earlier chapters, second
// answers and cards. Any that are still unused go to further returns and extras.
import { addDays } from '#lib/day.ts';
import { afterSteps, withoutSteps } from '../adjusted.ts';
import { minutesOf } from '../minutes.ts';
import { topicsOf } from '../posts.ts';
import {
  answeredBefore,
  daysUntilReturn,
  isDueAgain,
  isReturn,
  isWeak,
  minutesBesideCards,
  rehearsalOf,
  secondAnswers,
} from '../question-choice.ts';
import { lacksCore, lessonsIn, type Progress, type Step } from '../types.ts';
import { extraSteps, missedAnswers, puzzleSteps, restOf } from './extras.ts';

export type Occasion = {
  readonly date: string;
  readonly minutes: number;
  /** What the cards keep from every other step. */
  readonly keptMinutes: number;
  /** For the cards that come before the rest of an earlier chapter, and before second answers that are not reserved. */
  readonly urgentMinutes: number;
  /** For the cards that come before further returns and extras. */
  readonly cardMinutes: number;
  /** This evening's chapters with their answers, and its reserved steps. */
  readonly planned: readonly Step[];
  /** The slugs of the chapters of this evening and of later ones. */
  readonly dealt: ReadonlySet<string>;
  /** The last evenings are meant for practice. */
  readonly practises: boolean;
  /** Whether the interview follows this evening. */
  readonly isLast: boolean;
  /** As it is when the evening begins. */
  readonly progress: Progress;
};

/** On an evening that teaches, so that it has time for something new. */
const maxRepeats = 2;

/** As many of these steps as fit, in order. */
function within(steps: readonly Step[], fits: (steps: readonly Step[]) => boolean): readonly Step[] {
  const kept: Step[] = [];
  for (const step of steps) if (fits([...kept, step])) kept.push(step);
  return kept;
}

const withinMinutes = (steps: readonly Step[], minutes: number): readonly Step[] =>
  within(steps, (some) => minutesOf(some) <= minutes);

/** One extra can make the learner ready for the next, as a lesson does for its question. */
function extrasWithin(progress: Progress, opened: ReadonlySet<string>, minutes: number): readonly Step[] {
  const [next] = extraSteps(progress, opened, minutes);
  if (!next) return [];
  // An evening opens a lesson only once.
  const { extras } = withoutSteps(progress, [next]);
  return [next, ...extrasWithin(afterSteps({ ...progress, extras }, [next]), opened, minutes - next.minutes)];
}

/** The planned steps, and what earlier chapters still lack: their rest, and their first answer. */
function withEarlierChapters(occasion: Occasion): readonly Step[] {
  const { date, minutes, keptMinutes, urgentMinutes, planned, dealt, progress } = occasion;
  const begun = progress.chapters.filter((chapter) => !lacksCore(chapter) && !dealt.has(chapter.lesson));
  // The rest of a chapter uses the terms of those before it.
  const gap = progress.chapters.findIndex((one) => lacksCore(one) && !lessonsIn(planned).includes(one.lesson));
  const rests = begun.filter((chapter) => gap < 0 || progress.chapters.indexOf(chapter) < gap).flatMap(restOf);
  const isOwed = progress.questions.some(({ id, said }) => !said && begun.some(({ question }) => question === id));
  function answersAfter(steps: readonly Step[]): readonly Step[] {
    const answers = isOwed ? missedAnswers({ ...afterSteps(progress, steps, date), chapters: begun }) : [];
    return withinMinutes(answers, minutes - keptMinutes - minutesOf(steps));
  }
  // The answers get their minutes first, although they follow the reading.
  const forRests = minutes - Math.max(keptMinutes, urgentMinutes) - minutesOf([...planned, ...answersAfter(planned)]);
  const read = [...planned, ...withinMinutes(rests, forRests)];
  return [...read, ...answersAfter(read)];
}

/** A question may return if its last answer was before this date. Only the last evening repeats yesterday's. */
const returnsBefore = ({ date, isLast }: Occasion): string => (isLast ? date : addDays(date, 1 - daysUntilReturn));

/** The steps of the course itself. */
function mainSteps(occasion: Occasion): readonly Step[] {
  const { date, minutes, keptMinutes, urgentMinutes, progress } = occasion;
  const steps = withEarlierChapters(occasion);
  const due = secondAnswers(afterSteps(progress, steps, date), returnsBefore(occasion));
  const free = minutes - minutesOf(steps);
  const fits = (some: readonly Step[]): boolean =>
    minutesBesideCards(some) <= free - keptMinutes && minutesOf(some) <= free - urgentMinutes;
  return [...steps, ...within(due, fits)];
}

/** An exercise and a puzzle. */
function gamesOf(progress: Progress, minutes: number): readonly Step[] {
  const extras = extraSteps(progress, new Set(), minutes);
  return ['exercise', 'puzzle'].flatMap((kind) => extras.find((step) => step.kind === kind) ?? []);
}

/** For the minutes that neither the `main` steps nor the cards need. */
function spareSteps(occasion: Occasion, main: readonly Step[], minutes: number): readonly Step[] {
  const { date, dealt, practises, isLast, progress } = occasion;
  const after = afterSteps(progress, main, date);
  const answered = answeredBefore(after.questions, returnsBefore(occasion));
  const due = answered.filter((one) => isDueAgain(one, date)).slice(0, maxRepeats);
  // A weak answer matters more than something new, and on the last evenings any practice does.
  const practice = practises
    ? [...(isLast ? [] : gamesOf(after, minutes)), ...answered.map(rehearsalOf)]
    : due.filter(isWeak).slice(0, 1).map(rehearsalOf);
  const first = withinMinutes(practice, minutes);
  const opened = new Set([...dealt, ...lessonsIn(main)]);
  const steps = [...first, ...extrasWithin(afterSteps(after, first, date), opened, minutes - minutesOf(first))];
  const repeats = due.filter(({ id }) => !topicsOf(steps).includes(id)).map(rehearsalOf);
  const mayPlay = dealt.size === 0 && steps.every(({ kind }) => kind !== 'puzzle');
  return withinMinutes([...steps, ...repeats, ...(mayPlay ? puzzleSteps(after) : [])], minutes);
}

/** Returns come first, since reading or a template could give their answers away. The mock ends the evening. */
const placeOf = (step: Step): number => (isReturn(step) ? -2 : ['template', 'wizard', 'mock'].indexOf(step.kind));

/** The steps that follow the cards. */
export function fillEvening(occasion: Occasion): readonly Step[] {
  const main = mainSteps(occasion);
  const spare = occasion.minutes - minutesOf(main) - Math.max(occasion.keptMinutes, occasion.cardMinutes);
  const steps = spare > 0 ? [...main, ...spareSteps(occasion, main, spare)] : main;
  return steps.toSorted((one, two) => placeOf(one) - placeOf(two));
}

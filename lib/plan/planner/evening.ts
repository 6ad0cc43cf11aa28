// Fills the minutes of one evening that neither its planned steps nor its cards need, with further returns and extras.
import { addDays } from '#lib/day.ts';
import { afterSteps, withoutSteps } from '../adjusted.ts';
import { minutesOf } from '../minutes.ts';
import { topicsOf } from '../posts.ts';
import { answeredBefore, daysUntilReturn, isDueAgain, isReturn, isWeak, rehearsalOf } from '../question-choice.ts';
import type { Progress, Step } from '../types.ts';
import { extraSteps, puzzleSteps } from './extras.ts';

export type Occasion = {
  readonly date: string;
  readonly minutes: number;
  /** What the cards keep from every other step. */
  readonly keptMinutes: number;
  /** For the cards that come before further returns and extras. */
  readonly cardMinutes: number;
  /** All that the plan has promised for this evening. */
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
function withinMinutes(steps: readonly Step[], minutes: number): readonly Step[] {
  const kept: Step[] = [];
  for (const step of steps) if (minutesOf([...kept, step]) <= minutes) kept.push(step);
  return kept;
}

/** One extra can make the learner ready for the next, as a lesson does for its question. */
function extrasWithin(progress: Progress, opened: ReadonlySet<string>, minutes: number): readonly Step[] {
  const [next] = extraSteps(progress, opened, minutes);
  if (!next) return [];
  // An evening opens a lesson only once.
  const { extras } = withoutSteps(progress, [next]);
  return [next, ...extrasWithin(afterSteps({ ...progress, extras }, [next]), opened, minutes - next.minutes)];
}

/** A question may return if its last answer was before this date. Only the last evening repeats yesterday's. */
const returnsBefore = ({ date, isLast }: Occasion): string => (isLast ? date : addDays(date, 1 - daysUntilReturn));

/** An exercise and a puzzle. */
function gamesOf(progress: Progress, minutes: number): readonly Step[] {
  const extras = extraSteps(progress, new Set(), minutes);
  return ['exercise', 'puzzle'].flatMap((kind) => extras.find((step) => step.kind === kind) ?? []);
}

function spareSteps(occasion: Occasion, minutes: number): readonly Step[] {
  const { date, planned, dealt, practises, isLast, progress } = occasion;
  const after = afterSteps(progress, planned, date);
  const answered = answeredBefore(after.questions, returnsBefore(occasion));
  const due = answered.filter((one) => isDueAgain(one, date)).slice(0, maxRepeats);
  // A weak answer matters more than something new, and on the last evenings any practice does.
  const practice = practises
    ? [...(isLast ? [] : gamesOf(after, minutes)), ...answered.map(rehearsalOf)]
    : due.filter(isWeak).slice(0, 1).map(rehearsalOf);
  const first = withinMinutes(practice, minutes);
  const steps = [...first, ...extrasWithin(afterSteps(after, first, date), dealt, minutes - minutesOf(first))];
  const repeats = due.filter(({ id }) => !topicsOf(steps).includes(id)).map(rehearsalOf);
  const mayPlay = dealt.size === 0 && steps.every(({ kind }) => kind !== 'puzzle');
  return withinMinutes([...steps, ...repeats, ...(mayPlay ? puzzleSteps(after) : [])], minutes);
}

/** Returns come first, since reading or a template could give their answers away. The mock ends the evening. */
const placeOf = (step: Step): number => (isReturn(step) ? -2 : ['template', 'wizard', 'mock'].indexOf(step.kind));

/** The steps that follow the cards. */
export function fillEvening(occasion: Occasion): readonly Step[] {
  const { minutes, planned, keptMinutes, cardMinutes } = occasion;
  const spare = minutes - minutesOf(planned) - Math.max(keptMinutes, cardMinutes);
  const steps = spare > 0 ? [...planned, ...spareSteps(occasion, spare)] : planned;
  return steps.toSorted((one, two) => placeOf(one) - placeOf(two));
}

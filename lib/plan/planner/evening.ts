// Fills one evening. Cards keep their share. The rest goes to chapters, first answers, further urgent cards and second
// answers, in this order. An evening that teaches then adds extras, and the last ones add practice.
import { addDays } from '#lib/day.ts';
import { afterSteps, withoutSteps } from '../adjusted.ts';
import { minutesOf } from '../minutes.ts';
import { afterAnswers, answeredBefore, isDueAgain, isWeak, rehearsalOf, secondAnswers } from '../question-choice.ts';
import { lacksCore, lessonsIn, type Progress, type Step } from '../types.ts';
import { extraSteps, missedAnswers, puzzleSteps, restOf } from './extras.ts';

export type Occasion = {
  readonly date: string;
  /** Without the minutes of a mock or the cheat sheet. */
  readonly minutes: number;
  /** What the waiting cards would take. */
  readonly dueMinutes: number;
  /** What the cards keep from every other step. */
  readonly keptMinutes: number;
  /** Short evenings keep little for cards, so the rest of an earlier chapter waits for all that are due. */
  readonly restsWait: boolean;
  /** For cards that must not wait. Only chapters and first answers come before those beyond `keptMinutes`. */
  readonly urgentMinutes: number;
  /** This evening's chapters with their answers. */
  readonly chapters: readonly Step[];
  /** The slugs of the chapters of this evening and of later ones. */
  readonly dealt: ReadonlySet<string>;
  /** Whether the interview follows this evening. */
  readonly isLast: boolean;
  /** As it is when the evening begins. */
  readonly progress: Progress;
  /** Whether this evening is all the time that the plan has. */
  readonly isLastMinute: boolean;
};

/** `steps` follow the cards. */
export type Filled = { readonly reviewMinutes: number; readonly steps: readonly Step[] };

/** With fewer spare minutes than this, an evening adds only a weak answer to its chapter. */
const minForExtras = 10;
const maxRepeats = 2;
/** Third answers fill the evening before the last only up to this share, so that fading cards get the rest. */
const maxWithThirdAnswers = 0.6;

/** As many of these steps as fit, in order. */
function within(steps: readonly Step[], minutes: number): readonly Step[] {
  const kept: Step[] = [];
  for (const step of steps) if (minutesOf(kept) + step.minutes <= minutes) kept.push(step);
  return kept;
}

/** One extra can make the learner ready for the next, as a lesson does for its question. */
function extrasWithin(progress: Progress, dealt: ReadonlySet<string>, minutes: number): readonly Step[] {
  const [next] = extraSteps(progress, dealt, minutes);
  if (!next) return [];
  // An evening opens a lesson only once.
  const { extras } = withoutSteps(progress, [next]);
  return [next, ...extrasWithin(afterSteps({ ...progress, extras }, [next]), dealt, minutes - next.minutes)];
}

/** The evening's chapters, then what earlier chapters still lack: their rest, and their first answer. */
function chapterSteps(occasion: Occasion): readonly Step[] {
  const { date, minutes, dueMinutes, keptMinutes, restsWait, chapters, dealt, progress } = occasion;
  const room = minutes - keptMinutes;
  const forRests = restsWait ? Math.min(room, minutes - dueMinutes) : room;
  const begun = progress.chapters.filter((chapter) => !lacksCore(chapter) && !dealt.has(chapter.lesson));
  // The rest of a chapter uses the terms of those before it.
  const gap = progress.chapters.findIndex((one) => lacksCore(one) && !lessonsIn(chapters).includes(one.lesson));
  const rests = begun.filter((chapter) => gap < 0 || progress.chapters.indexOf(chapter) < gap).flatMap(restOf);
  const isOwed = progress.questions.some(({ id, said }) => !said && begun.some(({ question }) => question === id));
  const answersAfter = (steps: readonly Step[]): readonly Step[] =>
    isOwed
      ? within(missedAnswers({ ...afterSteps(progress, steps, date), chapters: begun }), room - minutesOf(steps))
      : [];
  // The answers get their minutes first, although they follow the reading.
  const read = [...chapters, ...within(rests, forRests - minutesOf([...chapters, ...answersAfter(chapters)]))];
  return [...read, ...answersAfter(read)];
}

const besideCards = ({ minutes, keptMinutes, urgentMinutes }: Occasion): number =>
  minutes - Math.max(keptMinutes, urgentMinutes);

/** The steps of the course itself. Second answers open them, since reading could give an answer away. */
function mainSteps(occasion: Occasion, beforeReturns: readonly Step[] = []): readonly Step[] {
  const { date, chapters, progress, isLast, isLastMinute } = occasion;
  const taught = chapterSteps(occasion);
  const steps = [...taught, ...within(beforeReturns, besideCards(occasion) - minutesOf(taught))];
  // Only the last evening repeats yesterday's answer.
  const due = secondAnswers(
    { ...progress, questions: afterAnswers(progress.questions, steps, date) },
    isLast ? date : addDays(date, -1),
  );
  const again = within(due, besideCards(occasion) - minutesOf(steps));
  // A sitting may end early, so nothing holds up an unread chapter.
  return steps.toSpliced(
    isLastMinute && chapters.some(({ kind }) => kind === 'lesson') ? chapters.length : 0,
    0,
    ...again,
  );
}

export function teach(occasion: Occasion): Filled {
  const { date, minutes, dueMinutes, chapters, dealt, progress } = occasion;
  const main = mainSteps(occasion);
  const unused = minutes - minutesOf(main);
  const reviewMinutes = Math.min(dueMinutes, unused);
  const spare = unused - reviewMinutes;
  if (spare === 0) return { reviewMinutes, steps: main };
  const after = afterSteps(progress, main, date);
  const opened = new Set([...dealt, ...lessonsIn(main)]);
  const again = unseenQuestions(after, main, date).filter((one) => isDueAgain(one, date));
  const weak = within(again.filter(isWeak).slice(0, 1).map(rehearsalOf), spare);
  if (chapters.length > 0 && spare < minForExtras) return { reviewMinutes, steps: [...main, ...weak] };
  const extras = extrasWithin(after, opened, spare - minutesOf(weak));
  const mayPlay = dealt.size === 0 && extras.every(({ kind }) => kind !== 'puzzle');
  const left = spare - minutesOf([...weak, ...extras]);
  const repeats = within(again.slice(weak.length, maxRepeats).map(rehearsalOf), left);
  const puzzles = within(mayPlay ? puzzleSteps(after) : [], left - minutesOf(repeats));
  return { reviewMinutes, steps: [...main, ...weak, ...repeats, ...extras, ...puzzles] };
}

/** The questions answered before this date, but for those whose answer the `planned` reading gives away. */
function unseenQuestions(
  { chapters, questions }: Progress,
  planned: readonly Step[],
  date: string,
): ReturnType<typeof answeredBefore> {
  const read = chapters.filter(({ lesson }) => lessonsIn(planned).includes(lesson));
  return answeredBefore(questions, date).filter(({ id }) => read.every(({ question }) => question !== id));
}

/** The questions that were answered before this date, but for those that the `planned` steps ask. */
function otherRehearsals(progress: Progress, planned: readonly Step[], date: string): readonly Step[] {
  return unseenQuestions(afterSteps(progress, planned, date), planned, date).map(rehearsalOf);
}

/** The evening before the last. `fadedMinutes` is for cards that are not due but worth another look. */
export function practise(occasion: Occasion, fadedMinutes: number): Filled {
  const { date, minutes, dueMinutes, progress } = occasion;
  const yesterday = addDays(date, -1);
  const extras = extraSteps(progress, new Set(), minutes);
  const games = ['exercise', 'puzzle'].flatMap((kind) => extras.find((step) => step.kind === kind) ?? []);
  // The wizard practises the choice of a tool, which every answer needs, so it gets its minutes before second answers.
  const wizard = extras.filter(({ kind }) => kind === 'wizard');
  const main = mainSteps(occasion, wizard);
  const first = [...main, ...within(games, Math.min(besideCards(occasion), minutes - dueMinutes) - minutesOf(main))];
  const forMore = Math.min(minutes - dueMinutes, Math.round(minutes * maxWithThirdAnswers)) - minutesOf(first);
  const steps = [...first, ...within(otherRehearsals(progress, first, yesterday), forMore)];
  return { reviewMinutes: Math.min(minutes - minutesOf(steps), dueMinutes + fadedMinutes), steps };
}

/** The last evening, around its mock. */
export function rehearse(occasion: Occasion, fadedMinutes: number): Filled {
  const { date, minutes, dueMinutes, progress } = occasion;
  const first = mainSteps(occasion);
  const steps = [...first, ...within(otherRehearsals(progress, first, date), minutes - dueMinutes - minutesOf(first))];
  return { reviewMinutes: Math.min(minutes - minutesOf(steps), dueMinutes + fadedMinutes), steps };
}

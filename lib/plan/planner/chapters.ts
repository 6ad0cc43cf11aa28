// Deals chapters to evenings, in order. A chapter comes with its answer, and is cut only if no evening could hold it.
import { minutesOf, wholeMinutes } from '../minutes.ts';
import { closingQuiz, keepsCoreOpen, type OpenChapter, type Progress, type Step, type UnreadText } from '../types.ts';

/** What a plan takes of a chapter. */
export type Portion = UnreadText & {
  readonly answer: Step | undefined;
  readonly isEssential: boolean;
};

/** No minutes are reserved for its question, and the learner has not asked to keep it. */
export const isSideTopic = ({ question, isReserved }: OpenChapter, { kept }: Progress): boolean =>
  question !== null && !isReserved && !kept.includes(question);

export type EveningRoom = { readonly minutes: number; readonly forCards: number; readonly forMistakes: number };

/** The evenings that can hold a chapter, tonight first. */
export type EveningCapacity = {
  readonly evenings: readonly EveningRoom[];
  /** The minutes that an ordinary evening has for a chapter and its answer. */
  readonly usual: number;
  /** Whether the interview follows the last of these evenings, so that what is left then is lost. */
  readonly hasEnd: boolean;
  /** The most chapters that an evening reads without any answer. */
  readonly maxUnanswered?: number;
};

/** The steps of each evening, without its cards. */
export type Schedule = readonly (readonly Step[])[];
export type ChapterSchedule = { readonly evenings: Schedule; readonly left: readonly Portion[] };

/** Less than this of a lesson is not worth opening it. */
export const minReading = 2;

export function readingSteps({ lesson, passages }: UnreadText): readonly Step[] {
  const anchors = passages.map(({ anchor }) => anchor);
  return anchors.length > 0
    ? [{ kind: 'lesson', slug: lesson, passages: anchors, minutes: wholeMinutes(minutesOf(passages)) }]
    : [];
}

const stepsOf = (portion: Portion): readonly Step[] => [
  ...readingSteps(portion),
  ...(portion.answer ? [portion.answer] : []),
];

const fits = (portion: Portion, minutes: number): boolean => minutesOf(stepsOf(portion)) <= minutes;

/** A core whose rest is all credited would count as read, and the next evening would not go on with it. */
function losesCoreAt(passages: Portion['passages'], end: number): boolean {
  const core = passages.slice(end).filter(({ isCore }) => isCore);
  return core.length > 0 && !core.some(keepsCoreOpen);
}

/** The ways to take a portion, best first. Each is what one evening gets, and then what is left for the next. */
function waysToTake(portion: Portion): readonly (readonly [Portion, ...Portion[]])[] {
  const { passages } = portion;
  const cutAt = (end: number): readonly [Portion, Portion] => [
    { ...portion, passages: passages.slice(0, end), answer: undefined },
    { ...portion, passages: passages.slice(end) },
  ];
  const breakAt = passages.findIndex(({ anchor }) => anchor === closingQuiz);
  const ends = [...passages.keys()].slice(1).toReversed();
  return [
    [portion],
    ...(breakAt > 0 ? [cutAt(breakAt)] : []),
    [{ ...portion, answer: undefined }],
    // An older plan may have evenings that are too short even for a core.
    ...ends.filter((end) => !losesCoreAt(passages, end)).map(cutAt),
  ];
}

/** An evening that is shorter than usual, such as the rest of one that was begun, cuts no deeper than any other. */
function takeFirst(portion: Portion, free: number, usual: number): readonly [Portion, ...Portion[]] | undefined {
  const way = waysToTake(portion).find(([taken]) => fits(taken, Math.max(free, usual)));
  return way && fits(way[0], free) ? way : undefined;
}

export function scheduleChapters(
  portions: readonly Portion[],
  { evenings, usual, hasEnd, maxUnanswered = Number.POSITIVE_INFINITY }: EveningCapacity,
): ChapterSchedule {
  const queue = [...portions];
  const dealt = evenings.map(({ minutes, forCards, forMistakes }, at): readonly Step[] => {
    const steps: Step[] = [];
    const isLastChance = hasEnd && at === evenings.length - 1;
    for (let next = queue[0]; next; next = queue[0]) {
      if (steps.length >= maxUnanswered && !next.answer && steps.every(({ kind }) => kind === 'lesson')) break;
      const free = minutes - minutesOf(steps) - (isLastChance && next.isEssential ? forMistakes : forCards);
      const way = fits(next, free) ? ([next] as const) : steps.length === 0 && takeFirst(next, free, usual);
      if (!way) break;
      const [taken, ...rest] = way;
      steps.push(...stepsOf(taken));
      queue.splice(0, 1, ...rest);
      if (rest.length > 0) break;
    }
    return steps;
  });
  return { evenings: dealt, left: queue };
}

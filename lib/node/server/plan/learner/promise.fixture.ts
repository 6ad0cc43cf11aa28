// Holds a life against what its plan promised on the first day. The tests live a sample of these lives, the bench all.
import { chapters } from '#content/path.ts';
import { depths } from '#lib/cards/card.ts';
import { dealtOf } from '#lib/node/course/path.ts';
import { isFirstAnswer, isReturn } from '#lib/plan/question-choice.ts';
import { minutesOffered } from '#lib/plan/settings.ts';
import { type Cuts, keysReadIn, type Plan, type Step } from '#lib/plan/types.ts';
import { chance } from '#lib/seeded-random.ts';
import type { Life, Lived } from './life.fixture.ts';

/** Any evenings from `first` to `last`. */
export function drawEvenings(count: number, first: number, last: number, seed: number): readonly number[] {
  const draw = chance(seed + 1000);
  const found = new Set<number>();
  while (found.size < count) found.add(first + draw(last - first + 1));
  return [...found];
}

/** Every level, length and offered minutes, with and without the placement test and two missed evenings. */
export const promiseLives = (round = 0): readonly Life[] =>
  [3, 7, 14, 28]
    .flatMap((days) => minutesOffered.flatMap((minutes) => depths.map((level) => ({ days, minutes, level }))))
    .flatMap((plan) => [false, true].map((isPlaced) => ({ ...plan, isPlaced })))
    .flatMap((plan, at) => {
      const seed = 1 + at + 1000 * round;
      // No plan can know that its last evening will be missed.
      return [0, 2].map((count) => ({ ...plan, seed, missed: drawEvenings(count, 0, plan.days - 2, seed) }));
    });

export const foreseenBy = ({ tonight, later }: Plan): readonly Step[] => [
  ...tonight,
  ...later.flatMap(({ steps }) => steps),
];

export const stepsOf = ({ evenings }: Pick<Lived, 'evenings'>): readonly Step[] =>
  evenings.flatMap(({ steps }) => steps);

const questionsIn = (steps: readonly Step[]): readonly string[] =>
  steps.flatMap((step) => (step.kind === 'answer' ? step.question : []));

/** A part of the course, and whether these cuts name it. */
type Part = { readonly name: string; readonly isNamedIn: (cuts: Cuts) => boolean };

/** Further reading, other questions and puzzles get only spare minutes, and are no promise. */
function partsIn(steps: readonly Step[], last: readonly Step[]): readonly Part[] {
  const read = keysReadIn(steps);
  const firsts = questionsIn(steps.filter(isFirstAnswer));
  const returns = questionsIn(steps.filter(isReturn));
  const ofChapters = chapters.flatMap(({ lesson, question }): readonly Part[] => {
    const isUntaught = ({ lessons }: Cuts): boolean => lessons.includes(lesson);
    const isUnasked = (cuts: Cuts): boolean => isUntaught(cuts) || cuts.questions.includes(question!);
    const isAskedOnce = (cuts: Cuts): boolean => isUnasked(cuts) || cuts.askedOnce.includes(question!);
    return [
      ...dealtOf(lesson)
        .filter((key) => read.includes(key))
        .map((name): Part => ({ name, isNamedIn: (cuts) => isUntaught(cuts) || cuts.shortened.includes(lesson) })),
      ...(firsts.includes(question!) ? [{ name: `${question} aloud`, isNamedIn: isUnasked }] : []),
      ...(returns.includes(question!) ? [{ name: `${question} again`, isNamedIn: isAskedOnce }] : []),
    ];
  });
  const practice = (['template', 'wizard', 'mock'] as const)
    .filter((kind) => (kind === 'mock' ? last : steps).some((step) => step.kind === kind))
    .map((name): Part => ({ name, isNamedIn: (cuts) => cuts.practice.includes(name) }));
  return [...ofChapters, ...practice];
}

/** Empty if no first answer came twice, and they got all that was promised, or after a gap were told what is cut. */
export function faultsOf({ missed = [] }: Life, lived: Lived): readonly string[] {
  const { promised, evenings } = lived;
  const steps = stepsOf(lived);
  const last = evenings.at(-1)!;
  const got = partsIn(steps, last.steps).map(({ name }) => name);
  const lost = partsIn(foreseenBy(promised), promised.later.at(-1)!.steps).filter(({ name }) => !got.includes(name));
  const firsts = questionsIn(steps.filter(isFirstAnswer));
  return [
    ...lost.flatMap(({ name, isNamedIn }) => (missed.length > 0 && isNamedIn(last.plan.leftOut) ? [] : `lost ${name}`)),
    ...firsts.flatMap((id, at) => (firsts.indexOf(id) < at ? `${id} aloud twice` : [])),
  ];
}

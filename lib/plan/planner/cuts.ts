// What a plan cuts from the course, and the minutes that would save it.
import { afterSteps } from '../adjusted.ts';
import { maxMinutes } from '../settings.ts';
import {
  type Cuts,
  hasAllChapters,
  hasCuts,
  keepsCoreOpen,
  type OpenChapter,
  type Plan,
  type Progress,
} from '../types.ts';
import { restOf } from './extras.ts';
import { mainIdeasOf } from './sitting.ts';

export function cutsOf(progress: Progress, { tonight, later }: Omit<Plan, 'leftOut'>): Cuts {
  const steps = [...tonight, ...later.flatMap((evening) => evening.steps)];
  const { chapters, extras, hasTemplate } = afterSteps({ ...progress, cards: [] }, steps);
  // The morning teaches the essential chapters that are left out, and a side topic alone is no reason for that.
  const isLeftOut = (chapter: OpenChapter): boolean =>
    (chapter.isEssential ? mainIdeasOf(progress, chapter) : chapter).passages.some(keepsCoreOpen);
  const taught = chapters.filter((chapter) => !isLeftOut(chapter));
  const questions = taught.flatMap(({ question }) => progress.questions.filter(({ id }) => id === question));
  const timesAsked = (id: string): number =>
    steps.filter((step) => step.kind === 'answer' && step.question === id).length;
  // A filled template is no answer aloud.
  const unasked = questions.filter(({ id, said }) => (!said || said.isOnlyTemplate) && timesAsked(id) === 0);
  const last = later.at(-1) ?? { date: progress.today.date, steps: tonight };
  const isMissing = {
    template: !hasTemplate,
    wizard: extras.some(({ kind }) => kind === 'wizard'),
    mock: progress.lastMock !== last.date && last.steps.every(({ kind }) => kind !== 'mock'),
  };
  return {
    lessons: chapters.filter(isLeftOut).map(({ lesson }) => lesson),
    shortened: taught.filter((chapter) => restOf(chapter).length > 0).map(({ lesson }) => lesson),
    questions: unasked.map(({ id }) => id),
    askedOnce: questions
      .filter((one) => !unasked.includes(one))
      .filter(({ id, said }) => !said?.isRepeated && timesAsked(id) === (said ? 0 : 1))
      .map(({ id }) => id),
    practice: (['template', 'wizard', 'mock'] as const).filter((kind) => isMissing[kind]),
  };
}

/** What more minutes can save: every core, every whole chapter with its answer, the second answers too, or all. */
export const isSaved = {
  cores: ({ lessons }: Cuts): boolean => lessons.length === 0,
  chapters: hasAllChapters,
  returns: (cuts: Cuts): boolean => !hasCuts({ ...cuts, practice: [] }),
  practice: (cuts: Cuts): boolean => !hasCuts(cuts),
} as const;

export type MinutesOffer = { readonly minutes: number; readonly saves: keyof typeof isSaved };

/** Null if no minutes would be enough, and undefined if there is nothing to save or to lengthen. */
export type OfferedMinutes = MinutesOffer | null | undefined;

/** A longer evening can pack its steps worse than a shorter one, so the search also looks this far below its result. */
const maxGap = 10;

/**
 * The fewest minutes above `minutes` that save the chapters, or else their cores. Second answers are offered once the
 * chapters fit. It makes many plans, so only the pages that offer the result call it.
 */
export function minutesToSave(minutes: number, cuts: Cuts, planWith: (minutes: number) => Plan): MinutesOffer | null {
  const { leftOut: atBest, later } = planWith(maxMinutes);
  // A question returns on a later day, so more minutes cannot bring back one that the last evening asks first.
  const tooLate = later.length > 0 ? [] : atBest.askedOnce;
  const has = (aim: MinutesOffer['saves'], some: Cuts): boolean =>
    isSaved[aim]({ ...some, askedOnce: some.askedOnce.filter((id) => !tooLate.includes(id)) });
  const aims = ['chapters', 'cores', 'returns', 'practice'] as const;
  const saves = aims.find((aim) => !has(aim, cuts) && has(aim, atBest));
  return saves ? { saves, minutes: fewestAbove(minutes, (more) => has(saves, planWith(more).leftOut)) } : null;
}

function fewestAbove(minutes: number, saves: (minutes: number) => boolean): number {
  let tooFew = minutes;
  let enough: number = maxMinutes;
  while (enough - tooFew > 1) {
    const middle = Math.floor((tooFew + enough) / 2);
    if (saves(middle)) enough = middle;
    else tooFew = middle;
  }
  for (let fewer = tooFew - 1; fewer > minutes && fewer >= enough - maxGap; fewer -= 1)
    if (saves(fewer)) enough = fewer;
  return enough;
}

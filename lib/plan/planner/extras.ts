// What a plan does with the time that its chapters leave.

import { minutesOf, wholeMinutes } from '../minutes.ts';
import { firstAnswerOf } from '../question-choice.ts';
import { closingQuiz, type Extra, type Progress, type Step, type UnreadText } from '../types.ts';
import { minReading, readingSteps } from './chapters.ts';

/** Time to read the goal, look at the run and try a few moves. */
const minutesForPuzzle = 4;
/** Time to read twenty lines and judge them, step through the run, and pick a repair. */
const minutesForExercise = 5;
export const minutesForWizard = 3;

/** While a reading waits for its chapter, only one of the next few may pass it. */
const maxReadingsAhead = 5;

export const puzzleSteps = ({ puzzles }: Progress): readonly Step[] =>
  puzzles.slice(0, 1).map((puzzle) => ({ kind: 'puzzle', puzzle, minutes: minutesForPuzzle }));

/** Empty unless the question is taught and still unanswered. */
function answerSteps({ questions }: Progress, id: string): readonly Step[] {
  return questions.filter((one) => one.id === id && one.said === null && one.needs.length === 0).map(firstAnswerOf);
}

/** As many of its sections as fit, unless that takes or leaves only a scrap. */
function sectionsWithin({ lesson, passages }: UnreadText, minutes: number): readonly Step[] {
  const last = passages.findLastIndex((_, at) => {
    const taken = minutesOf(passages.slice(0, at + 1));
    const left = minutesOf(passages.slice(at + 1));
    return wholeMinutes(taken) <= minutes && (left === 0 || Math.min(taken, left) >= minReading);
  });
  return readingSteps({ lesson, passages: passages.slice(0, last + 1) });
}

function stepsOf(extra: Extra, progress: Progress, minutes: number): readonly Step[] {
  switch (extra.kind) {
    case 'lesson':
      return sectionsWithin(extra, minutes);
    case 'answer':
      return answerSteps(progress, extra.question);
    case 'exercise':
      return [{ kind: 'exercise', exercise: extra.exercise, minutes: minutesForExercise }];
    case 'puzzle':
      return puzzleSteps(progress);
    default:
      // The template and the wizard are reserved.
      return [];
  }
}

/** What is unread of a chapter, unless that is only a scrap that an upgrade has added. */
export const restOf = (chapter: UnreadText): readonly Step[] =>
  readingSteps(chapter).filter(
    (step) => step.minutes >= minReading || chapter.passages.some(({ anchor }) => anchor === closingQuiz),
  );

/**
 * The steps that the learner is ready for and that fit, the most useful first. The `opened` lessons have their own
 * steps.
 */
export function extraSteps(progress: Progress, opened: ReadonlySet<string>, minutes: number): readonly Step[] {
  const isReady = ({ needs }: Extra): boolean => needs.length === 0;
  // One reading at a time, so that a shorter one that is asked less does not take its place.
  const reading = progress.extras
    .filter((one) => one.kind === 'lesson')
    .filter(({ passages }) => passages.length > 0)
    .slice(0, maxReadingsAhead)
    .find((one) => isReady(one) && !opened.has(one.lesson));
  return progress.extras
    .filter(isReady)
    .filter((extra) => extra.kind !== 'lesson' || extra === reading)
    .flatMap((extra) => stepsOf(extra, progress, minutes))
    .filter((step) => step.minutes <= minutes);
}

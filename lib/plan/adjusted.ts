// A learner's progress after some steps are done or put off.
import { afterAnswers, asks } from './question-choice.ts';
import { cardsIn, type Extra, keysReadIn, type Progress, passageKey, type Step, type UnreadText } from './types.ts';

const has = (steps: readonly Step[], kind: Step['kind']): boolean => steps.some((step) => step.kind === kind);
const answers = (steps: readonly Step[], id: string): boolean => steps.some((step) => asks(step, id));
const reads = (steps: readonly Step[], slug: string): boolean =>
  steps.some((step) => step.kind === 'lesson' && step.slug === slug);

function isAmong(steps: readonly Step[], extra: Extra): boolean {
  if (extra.kind === 'lesson') return reads(steps, extra.lesson);
  if (extra.kind === 'answer') return answers(steps, extra.question);
  if (extra.kind !== 'exercise') return has(steps, extra.kind);
  return steps.some((step) => step.kind === 'exercise' && step.exercise === extra.exercise);
}

/** Without the steps that were put off tonight. What needs them stays untaught, so it is not planned either. */
export function withoutSteps(progress: Progress, moved: readonly Step[]): Progress {
  return {
    ...progress,
    chapters: progress.chapters.filter(({ lesson }) => !reads(moved, lesson)),
    extras: progress.extras.filter((extra) => !isAmong(moved, extra)),
    questions: progress.questions.filter(({ id }) => !answers(moved, id)),
    hadSheet: progress.hadSheet || has(moved, 'sheet'),
    hasTemplate: progress.hasTemplate || has(moved, 'template'),
    puzzles: has(moved, 'puzzle') ? [] : progress.puzzles,
    lastMock: has(moved, 'mock') ? progress.today.date : progress.lastMock,
  };
}

/** As if these steps were done on this date. */
export function afterSteps(progress: Progress, steps: readonly Step[], date = progress.today.date): Progress {
  if (steps.length === 0) return progress;
  const done = new Set([...keysReadIn(steps), ...cardsIn(steps)]);
  const isLeft = (id: string): boolean => !done.has(id);
  const unread = ({ lesson, passages }: UnreadText): UnreadText['passages'] =>
    reads(steps, lesson) ? passages.filter(({ anchor }) => isLeft(passageKey(lesson, anchor))) : passages;
  const questions = progress.questions.map((one) => ({ ...one, needs: one.needs.filter(({ id }) => isLeft(id)) }));
  return {
    ...progress,
    chapters: progress.chapters.map((chapter) => ({ ...chapter, passages: unread(chapter) })),
    extras: progress.extras.flatMap((one): readonly Extra[] => {
      const needs = one.needs.filter(isLeft);
      if (one.kind === 'lesson') return [{ ...one, needs, passages: unread(one) }];
      return isAmong(steps, one) ? [] : [{ ...one, needs }];
    }),
    quickRecall: progress.quickRecall.filter(isLeft),
    questions: afterAnswers(questions, steps, date),
    cards: progress.cards.filter(({ id }) => isLeft(id)),
    passedOver: progress.passedOver.filter(({ id }) => isLeft(id)),
    puzzles: progress.puzzles.filter((id) => !steps.some((step) => step.kind === 'puzzle' && step.puzzle === id)),
    hasTemplate: progress.hasTemplate || has(steps, 'template'),
    lastMock: has(steps, 'mock') ? date : progress.lastMock,
  };
}

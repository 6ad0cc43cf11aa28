// A learner's progress as it should be planned from in the middle of an evening.
import { afterAnswers } from './question-choice.ts';
import { cardsIn, type PlanPart, type Progress, passageKey, type Step } from './types.ts';

type Activity = Exclude<PlanPart, { kind: 'reading' }>;

const has = (steps: readonly Step[], kind: Step['kind']): boolean => steps.some((step) => step.kind === kind);
const asks = (steps: readonly Step[], id: string): boolean =>
  steps.some((step) => step.kind === 'answer' && step.question === id);

function isAmong(steps: readonly Step[], part: Activity): boolean {
  if (part.kind === 'answer') return asks(steps, part.question);
  if (part.kind !== 'exercise') return has(steps, part.kind);
  return steps.some((step) => step.kind === 'exercise' && step.exercise === part.exercise);
}

/** Without the steps that were put off tonight, and without the questions and exercises that need them. */
export function withoutSteps(progress: Progress, moved: readonly Step[]): Progress {
  const lessons = moved.flatMap((step) => (step.kind === 'lesson' ? step.slug : []));
  const isPutOff = (key: string): boolean => lessons.includes(key.split('#')[0]!);
  const questions = progress.questions.filter(
    ({ id, needs }) => !asks(moved, id) && !needs.some((need) => isPutOff(need.id)),
  );
  const stays = (part: PlanPart): boolean => {
    if (part.kind === 'reading') return !lessons.includes(part.lesson);
    if (part.kind === 'exercise' && part.needs.some(isPutOff)) return false;
    return part.kind === 'answer' || !isAmong(moved, part);
  };
  return {
    ...progress,
    questions,
    parts: progress.parts.filter(stays),
    puzzles: has(moved, 'puzzle') ? [] : progress.puzzles,
    lastMock: has(moved, 'mock') ? progress.today.date : progress.lastMock,
  };
}

/** As if tonight's open steps were done, so that the coming evenings do not repeat them. */
export function afterSteps(progress: Progress, open: readonly Step[]): Progress {
  const read = open.flatMap((step) =>
    step.kind === 'lesson' ? step.passages.map((anchor) => passageKey(step.slug, anchor)) : [],
  );
  const done = new Set([...read, ...cardsIn(open)]);
  const isLeft = ({ id }: { readonly id: string }): boolean => !done.has(id);
  const parts = progress.parts.flatMap((part): readonly PlanPart[] => {
    if (part.kind !== 'reading') return isAmong(open, part) ? [] : [part];
    const passages = part.passages.filter(({ anchor }) => !done.has(passageKey(part.lesson, anchor)));
    return [{ ...part, passages, cards: part.cards.filter(isLeft) }];
  });
  const questions = progress.questions.map((question) => ({ ...question, needs: question.needs.filter(isLeft) }));
  return {
    ...progress,
    parts,
    cards: progress.cards.filter(isLeft),
    questions: afterAnswers(questions, open, progress.today.date),
    lastMock: has(open, 'mock') ? progress.today.date : progress.lastMock,
  };
}

// The path as a queue of small tasks, and how an evening takes them: in order, as many as fit.
import { secondsForNew } from './card-choice.ts';
import { minutesOf, wholeMinutes } from './minutes.ts';
import { type PlanPart, type PracticeQuestion, passageKey, type Step } from './types.ts';

export type Task =
  | { readonly kind: 'passage'; readonly lesson: string; readonly anchor: string; readonly minutes: number }
  | { readonly kind: 'card'; readonly id: string }
  | { readonly kind: 'activity'; readonly step: Step };

/** Time to read the goal, look at the run and try a few moves. */
const minutesForPuzzle = 4;
/** Time to read twenty lines and judge them, step through the run, and pick a repair. */
const minutesForExercise = 5;
const minutesForWizard = 3;
/** Opening a lesson and finding one's bearings in it. */
const minutesToOpen = 0.3;
/** A lesson is not begun for less than this, unless that is all of it. */
const minReading = 2;

export const puzzleStep = (puzzle: string): Step => ({ kind: 'puzzle', puzzle, minutes: minutesForPuzzle });

/** A passage or a card that several parts name is taken where it comes first. */
export function tasksOf(
  parts: readonly PlanPart[],
  questions: readonly PracticeQuestion[],
  puzzle: string | undefined,
): readonly Task[] {
  const seen = new Set<string>();
  const isFirst = (key: string): boolean => !seen.has(key) && Boolean(seen.add(key));
  const activity = (step: Step | undefined): readonly Task[] => (step ? [{ kind: 'activity', step }] : []);
  return parts.flatMap((part): readonly Task[] => {
    if (part.kind === 'answer') {
      const question = questions.find(({ id }) => id === part.question);
      return activity(question && { kind: 'answer', question: question.id, minutes: question.minutes });
    }
    if (part.kind === 'exercise')
      return activity({ kind: 'exercise', exercise: part.exercise, minutes: minutesForExercise });
    if (part.kind === 'puzzle') return activity(puzzle === undefined ? undefined : puzzleStep(puzzle));
    if (part.kind !== 'reading') return activity({ kind: 'wizard', minutes: minutesForWizard });
    const { lesson, passages, cards } = part;
    return [
      ...passages
        .filter(({ anchor }) => isFirst(passageKey(lesson, anchor)))
        .map(({ anchor, minutes }): Task => ({ kind: 'passage', lesson, anchor, minutes })),
      ...cards.filter(({ id }) => isFirst(id)).map(({ id }): Task => ({ kind: 'card', id })),
    ];
  });
}

/** One step for each lesson, then the new cards, then what the learner does with them. */
export function stepsOf(tasks: readonly Task[]): readonly Step[] {
  const passages = tasks.filter((task) => task.kind === 'passage');
  const lessons = [...new Set(passages.map(({ lesson }) => lesson))].map((slug): Step => {
    const own = passages.filter(({ lesson }) => lesson === slug);
    return {
      kind: 'lesson',
      slug,
      passages: own.map(({ anchor }) => anchor),
      minutes: wholeMinutes(minutesOf(own) + minutesToOpen),
    };
  });
  const cards = tasks.flatMap((task) => (task.kind === 'card' ? task.id : []));
  const minutes = wholeMinutes((cards.length * secondsForNew) / 60);
  return [
    ...lessons,
    ...(cards.length > 0 ? [{ kind: 'cards', cards, areNew: true, minutes } as const] : []),
    ...tasks.flatMap((task) => (task.kind === 'activity' ? task.step : [])),
  ];
}

type Room = {
  readonly minutes: number;
  readonly maxAnswers: number;
  /** While due cards are left over, an evening only reads. */
  readonly onlyReads: boolean;
};

const isAnswer = (task: Task): boolean => task.kind === 'activity' && task.step.kind === 'answer';

/**
 * Reading stops at the first passage or card that does not fit, so that nothing comes before what it builds on. An
 * activity that does not fit waits for the next evening, and reading goes on past it.
 */
export function take(queue: readonly Task[], { minutes, maxAnswers, onlyReads }: Room): readonly Task[] {
  const taken: Task[] = [];
  for (const task of queue) {
    if (onlyReads && task.kind !== 'passage') continue;
    if (isAnswer(task) && taken.filter(isAnswer).length >= maxAnswers) continue;
    if (minutesOf(stepsOf([...taken, task])) <= minutes) taken.push(task);
    else if (task.kind !== 'activity') return withoutFragment(taken, task);
  }
  return taken;
}

function withoutFragment(taken: readonly Task[], next: Task): readonly Task[] {
  const isOfNext = (task: Task): boolean =>
    task.kind === 'passage' && next.kind === 'passage' && task.lesson === next.lesson;
  const start = taken.findLastIndex((task) => !isOfNext(task)) + 1;
  const begun = taken.filter((task) => task.kind === 'passage').filter(isOfNext);
  return start > 0 && minutesOf(begun) < minReading ? taken.slice(0, start) : taken;
}

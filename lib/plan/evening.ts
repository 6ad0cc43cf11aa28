// Fills one evening. Due cards get their time first. An evening that teaches goes on along the path; the last ones
// only rehearse.
import { addDays } from '#lib/day.ts';
import { minMockMinutes, mockMinutes } from './dates.ts';
import { minutesOf, wholeMinutes } from './minutes.ts';
import { answeredBefore, isDueAgain, isWeak, rehearsalOf } from './question-choice.ts';
import { puzzleStep, stepsOf, type Task, take } from './tasks.ts';
import type { PracticeQuestion, Step } from './types.ts';

export type Occasion = {
  readonly date: string;
  readonly minutes: number;
  readonly dueSeconds: number;
  readonly hasMock: boolean;
  readonly questions: readonly PracticeQuestion[];
};

/** `steps` follow the reviews. */
export type Filled = {
  readonly reviewMinutes: number;
  readonly steps: readonly Step[];
  readonly taken: readonly Task[];
};

/** A backlog of cards leaves the rest of the evening to reading. */
const maxForBacklog = 0.6;
/** On the evening before the last, answers leave the rest to cards. */
const maxForRehearsals = 0.6;
const minutesPerAnswer = 20;

export const minutesForDue = (seconds: number): number => (seconds > 0 ? wholeMinutes(seconds / 60) : 0);

const mockOf = ({ hasMock, minutes }: Occasion): readonly Step[] =>
  hasMock ? [{ kind: 'mock', minutes: minutes < mockMinutes ? minMockMinutes : mockMinutes }] : [];

/** As many of these steps as fit, in order. */
function within(steps: readonly Step[], minutes: number): readonly Step[] {
  const kept: Step[] = [];
  for (const step of steps) if (minutesOf(kept) + step.minutes <= minutes) kept.push(step);
  return kept;
}

/** `puzzle` is played if time is left. `mayRepeat` is false when the parts that are asked often need every minute. */
export function teach(
  occasion: Occasion,
  queue: readonly Task[],
  { puzzle, mayRepeat }: { readonly puzzle: string | undefined; readonly mayRepeat: boolean },
): Filled {
  const { date, dueSeconds, hasMock, questions } = occasion;
  const minutes = occasion.minutes - minutesOf(mockOf(occasion));
  const due = minutesForDue(dueSeconds);
  const hasReading = queue.some(({ kind }) => kind === 'passage');
  const reviewMinutes = Math.min(due, minutes, hasReading ? Math.round(occasion.minutes * maxForBacklog) : minutes);
  const onlyReads = reviewMinutes < due;
  const maxAnswers = hasMock || onlyReads ? 0 : Math.max(1, Math.floor(minutes / minutesPerAnswer));
  const room = minutes - reviewMinutes;
  const again = maxAnswers > 0 ? answeredBefore(questions, date).filter((one) => isDueAgain(one, date)) : [];
  const weak = mayRepeat ? within(again.filter(isWeak).slice(0, 1).map(rehearsalOf), room) : [];
  // Once everything is read, there is time for another question.
  const firstAnswers = maxAnswers + Number(maxAnswers > 0 && !hasReading);
  const taken = take(queue, { minutes: room - minutesOf(weak), maxAnswers: firstAnswers, onlyReads });
  const steps = [...stepsOf(taken), ...weak];
  const isPathDone = taken.length === queue.length;
  const spare = [
    ...again.slice(weak.length, weak.length + maxAnswers + Number(isPathDone)).map(rehearsalOf),
    ...(isPathDone && !onlyReads && puzzle && !steps.some(({ kind }) => kind === 'puzzle') ? [puzzleStep(puzzle)] : []),
  ];
  return { reviewMinutes, steps: [...steps, ...within(spare, room - minutesOf(steps)), ...mockOf(occasion)], taken };
}

/** `fadedSeconds` is the time for the cards that are not due but worth another look before the interview. */
export function rehearse(occasion: Occasion, fadedSeconds: number): Filled {
  const { date, dueSeconds, questions } = occasion;
  const minutes = occasion.minutes - minutesOf(mockOf(occasion));
  const forAnswers = Math.min(
    minutes - minutesForDue(dueSeconds),
    occasion.hasMock ? minutes : Math.round(minutes * maxForRehearsals),
  );
  // Only the last evening repeats yesterday's answer.
  const before = occasion.hasMock ? date : addDays(date, -1);
  const answers = within(answeredBefore(questions, before).map(rehearsalOf), forAnswers);
  const reviewMinutes = Math.min(minutes - minutesOf(answers), minutesForDue(dueSeconds + fadedSeconds));
  return { reviewMinutes, steps: [...answers, ...mockOf(occasion)], taken: [] };
}

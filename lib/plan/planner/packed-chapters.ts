// Deals chapters to the evenings of a plan that is short of time. A core may go on the next evening, and an answer may
// wait for it, so that few minutes stay unused.
import { minutesOf, wholeMinutes } from '../minutes.ts';
import { intro, keepsCoreOpen, type Step } from '../types.ts';
import { type ChapterSchedule, type EveningCapacity, minReading, type Portion, readingSteps } from './chapters.ts';

/** How many passages fit. A break leaves some of the core, since only that makes the next evening go on with it. */
function passagesWithin({ passages, answer }: Portion, minutes: number): number {
  if (wholeMinutes(minutesOf(passages)) <= minutes) return passages.length;
  for (let end = passages.findLastIndex(keepsCoreOpen); end > 0; end -= 1) {
    const taken = minutesOf(passages.slice(0, end));
    // A short rest is worth opening if the chapter's answer follows it.
    const rest = minutesOf(passages.slice(end)) + (answer?.minutes ?? 0);
    if (wholeMinutes(taken) <= minutes && Math.min(taken, rest) >= minReading) return end;
  }
  return 0;
}

export const begunUnanswered = (steps: readonly Step[]): number =>
  steps.every((step) => step.kind === 'lesson') ? steps.filter(({ passages }) => passages[0] === intro).length : 0;

export function packChapters(
  portions: readonly Portion[],
  { evenings, maxUnanswered = Number.POSITIVE_INFINITY }: EveningCapacity,
): ChapterSchedule {
  const toRead = portions.filter(({ passages }) => passages.length > 0);
  const toAnswer = portions.filter(({ passages }) => passages.length === 0);
  const dealt = evenings.map(({ minutes, forCards }): readonly Step[] => {
    const steps: Step[] = [];
    const free = (): number => minutes - forCards - minutesOf(steps);
    for (;;) {
      while (toAnswer[0] && toAnswer[0].answer!.minutes <= free()) steps.push(toAnswer.shift()!.answer!);
      const [next] = toRead;
      if (!next || begunUnanswered(steps) >= maxUnanswered) return steps;
      const end = passagesWithin(next, free());
      steps.push(...readingSteps({ ...next, passages: next.passages.slice(0, end) }));
      toRead[0] = { ...next, passages: next.passages.slice(end) };
      if (end < next.passages.length) return steps;
      const read = toRead.shift()!;
      if (read.answer) toAnswer.push(read);
    }
  });
  return { evenings: dealt, left: [...toAnswer, ...toRead] };
}

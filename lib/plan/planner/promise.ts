// Keeps what a plan has promised. Each day's search for the best schedule starts anew, and may trade one step for
// another. So its result is taken only if it has every promised step, as long as the learner has done their part.
import { addDays, daysBetween } from '#lib/day.ts';
import { afterSteps } from '../adjusted.ts';
import { mockMinutes } from '../dates.ts';
import { minutesOf } from '../minutes.ts';
import { firstAnswerOf, isReturn, minutesToRehearse, rehearsalOf } from '../question-choice.ts';
import { templateStep } from '../rehearsals.ts';
import { keysReadIn, type PlanPromise, type PlanSettings, type Progress, type Step } from '../types.ts';
import { type EveningRoom, readingSteps, type Schedule } from './chapters.ts';
import { minutesForWizard } from './extras.ts';

export const promiseOf = (
  schedule: Schedule,
  { today, kept }: Progress,
  { interview, minutes }: PlanSettings,
): PlanPromise => ({
  interview,
  minutes,
  kept,
  evenings: schedule.flatMap((steps, at) => (steps.length > 0 ? { date: addDays(today.date, at), steps } : [])),
});

/** What is still to do of a step that was promised for this date, with today's minutes. */
function leftOf(step: Step, date: string, progress: Progress): readonly Step[] {
  switch (step.kind) {
    case 'lesson': {
      const unread = progress.chapters.find(({ lesson }) => lesson === step.slug)?.passages ?? [];
      return readingSteps({
        lesson: step.slug,
        passages: unread.filter(({ anchor }) => step.passages.includes(anchor)),
      });
    }
    case 'answer': {
      const question = progress.questions.find(({ id }) => id === step.question);
      if (!question?.said) return question && !isReturn(step) ? [firstAnswerOf(question)] : [];
      return isReturn(step) && !question.said.isRepeated ? [rehearsalOf(question)] : [];
    }
    case 'template':
      return progress.extras.flatMap((one) =>
        one.kind === 'template' && !progress.hasTemplate ? templateStep(one.question) : [],
      );
    case 'wizard':
      return progress.extras.some(({ kind }) => kind === 'wizard')
        ? [{ kind: 'wizard', minutes: minutesForWizard }]
        : [];
    case 'mock':
      return progress.lastMock === date ? [] : [{ kind: 'mock', minutes: mockMinutes }];
    default:
      return [];
  }
}

/** A weak answer makes its return longer only if the evening then still has a minute for cards. */
function fitted(steps: readonly Step[], { minutes, forCards }: EveningRoom): readonly Step[] {
  if (minutesOf(steps) <= minutes - Math.min(1, forCards)) return steps;
  return steps.map((step) => (isReturn(step) ? { ...step, minutes: minutesToRehearse } : step));
}

/** A learner who has worked this share of an evening ahead has made room for more than was promised. */
const maxShareAhead = 1 / 2;

/**
 * The promised steps from tonight on. Null if the settings have changed, if a step of an earlier day is not done, or if
 * the learner is well ahead.
 */
function promisedSchedule(progress: Progress, settings: PlanSettings, rooms: readonly EveningRoom[]): Schedule | null {
  const { promise, kept, today } = progress;
  if (promise?.interview !== settings.interview || promise.minutes !== settings.minutes) return null;
  if (promise.kept.join() !== kept.join()) return null;
  let schedule: Schedule = rooms.map(() => []);
  let left: Progress = { ...progress, cards: [] };
  let minutesAhead = 0;
  for (const { date, steps } of promise.evenings) {
    const open = steps.flatMap((step) => leftOf(step, date, left));
    const at = daysBetween(today.date, date);
    const room = rooms[at];
    // An evening under way has no minutes to plan, and its steps count as done.
    if (room?.minutes === settings.minutes) minutesAhead += Math.max(0, minutesOf(steps) - minutesOf(open));
    if (open.length === 0) continue;
    const isTooSoon = (step: Step): boolean =>
      step.kind === 'answer' && left.questions.some(({ id, said }) => id === step.question && said?.on === date);
    if (!room || minutesOf(fitted(open, room)) > room.minutes || open.some(isTooSoon)) return null;
    schedule = schedule.with(at, fitted(open, room));
    left = afterSteps(left, open, date);
  }
  return minutesAhead < settings.minutes * maxShareAhead ? schedule : null;
}

const partsOf = (schedule: Schedule): readonly string[] =>
  schedule.flat().flatMap((step) => {
    if (step.kind === 'lesson') return keysReadIn([step]);
    return step.kind === 'answer' ? `${step.question} ${isReturn(step) ? 'again' : 'aloud'}` : step.kind;
  });

/** Today's schedule if it has all that was promised, on whichever evening, or else the promised one. */
export function keepingPromise(
  schedule: Schedule,
  progress: Progress,
  settings: PlanSettings,
  rooms: readonly EveningRoom[],
): Schedule {
  const promised = promisedSchedule(progress, settings, rooms);
  const parts = new Set(partsOf(schedule));
  return !promised || partsOf(promised).every((part) => parts.has(part)) ? schedule : promised;
}

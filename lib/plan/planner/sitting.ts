// The one sitting of a learner whose interview is today or tomorrow: a fixed list, less what they have done. It ends on
// tonight's misses and the cheat sheet, which prints them.
import { mockMinutes } from '../dates.ts';
import { minutesOf, wholeMinutes } from '../minutes.ts';
import { answeredBefore, firstAnswerOf, rehearsalOf } from '../question-choice.ts';
import { templateStep } from '../rehearsals.ts';
import { sittingLengths } from '../settings.ts';
import { minutesForFirstPage } from '../sheet-minutes.ts';
import type { SittingPart } from '../sitting-part.ts';
import { keysReadIn, type PlanCard, type Progress, type Step } from '../types.ts';
import { cardsWithin, fadedCards, mostUsefulFirst, secondsOfAll } from './card-choice.ts';
import { minutesForWizard } from './extras.ts';
import { mistakesOf } from './waiting-cards.ts';

/** The time to ask again what a learner misses who gets one answer in four wrong. */
const shareForMisses = 1 / 15;
/** Earlier mistakes beyond this share wait for the morning. */
const maxShareForEarlierMisses = 1 / 5;
/** What belongs to a longer sitting may fill this one only up to this share, so that it has slack too. */
const maxShareWhenFilled = 0.9;
const breakMinutes = 5;
/** A break needs this much work on either side. */
const minMinutesAroundBreak = 30;

const idsOf = (cards: readonly PlanCard[]): readonly string[] => cards.map(({ id }) => id);

/** A question that was answered on an earlier day is said again, unless it is ready. */
function answerStep({ questions, today }: Progress, id: string, read: ReadonlySet<string>): Step | undefined {
  const question = questions.find((one) => one.id === id);
  if (!question?.needs.every((need) => read.has(need.id))) return undefined;
  if (!question.said || question.said.isOnlyTemplate) return firstAnswerOf(question);
  return question.said.isReady ? undefined : answeredBefore([question], today.date).map(rehearsalOf)[0];
}

/** This part in a sitting of this `length`, after these passages are `read`. Undefined if it is done or not taught. */
function stepOf(part: SittingPart, length: number, progress: Progress, read: ReadonlySet<string>): Step | undefined {
  const isTaught = ({ needs }: { readonly needs: readonly string[] }): boolean => needs.every((key) => read.has(key));
  if (part.kind === 'lesson') {
    const passages = part.passages.filter(({ from }) => from <= length);
    const step = { slug: part.lesson, passages: passages.map(({ anchor }) => anchor) };
    return passages.length > 0 ? { kind: 'lesson', ...step, minutes: wholeMinutes(minutesOf(passages)) } : undefined;
  }
  if (part.from > length || ('needs' in part && !isTaught(part))) return undefined;
  switch (part.kind) {
    case 'answer':
      return answerStep(progress, part.question, read);
    case 'template':
      return progress.hasTemplate ? undefined : templateStep(part.question);
    case 'quiz': {
      const asked = part.questions.filter(isTaught);
      const questions = asked.map(({ id }) => id);
      return asked.length > 0 ? { kind: 'quiz', questions, minutes: wholeMinutes(minutesOf(asked)) } : undefined;
    }
    case 'wizard':
      return progress.extras.some(({ kind }) => kind === 'wizard')
        ? { kind: 'wizard', minutes: minutesForWizard }
        : undefined;
    case 'mock':
      return progress.lastMock === progress.today.date ? undefined : { kind: 'mock', minutes: mockMinutes };
    default:
      return { kind: 'break', minutes: breakMinutes };
  }
}

/** The parts that fit beside the `others`: those of the shortest sitting first, and then those of each longer one. */
function listedSteps(progress: Progress, minutes: number, others: readonly Step[]): readonly Step[] {
  let chosen: readonly (Step | undefined)[] = progress.sitting.map(() => undefined);
  const stepsIn = (some: typeof chosen): readonly Step[] => some.filter((step) => step !== undefined);
  for (const length of sittingLengths) {
    const isLonger = length > Math.max(minutes, sittingLengths[0]);
    const room = (isLonger ? minutes * maxShareWhenFilled : minutes) - minutesOf(others);
    let isFull = false;
    for (const [at, part] of progress.sitting.entries()) {
      const step = stepOf(part, length, progress, new Set(keysReadIn(stepsIn(chosen.slice(0, at)))));
      if (!step || (isLonger && step.kind === 'break')) continue;
      if (minutesOf(stepsIn(chosen.with(at, step))) <= room) chosen = chosen.with(at, step);
      else isFull = true;
    }
    // Otherwise a short part that is asked less would take the place of the one that did not fit.
    if (isFull) break;
  }
  const steps = stepsIn(chosen);
  const minutesAround = (at: number): number => Math.min(minutesOf(steps.slice(0, at)), minutesOf(steps.slice(at + 1)));
  return steps.filter(({ kind }, at) => kind !== 'break' || minutesAround(at) >= minMinutesAroundBreak);
}

const cardStep = (cards: readonly PlanCard[]): readonly Step[] =>
  cards.length > 0 ? [{ kind: 'cards', cards: idsOf(cards), minutes: wholeMinutes(secondsOfAll(cards) / 60) }] : [];

/** `isExtra`: the learner has finished a sitting and asks for more. Cards must be known by `morning`. */
export function sittingOf(progress: Progress, minutes: number, morning: number, isExtra = false): readonly Step[] {
  const { cards, today, now, hadSheet } = progress;
  const mistakes = cardsWithin(mistakesOf(progress), 60 * minutes * maxShareForEarlierMisses);
  // A miss of today may be about a chapter that the sitting is still to teach, so it waits for the end.
  const todays = mistakes.filter(({ first }) => first);
  const older = mistakes.filter(({ first }) => !first);
  const forMisses = wholeMinutes(minutes * shareForMisses + secondsOfAll(todays) / 60);
  const ending: readonly Step[] = [
    { kind: 'cards', cards: idsOf(todays), isMisses: true, minutes: forMisses },
    ...(isExtra && hadSheet ? [] : [{ kind: 'sheet', minutes: minutesForFirstPage } as const]),
  ];
  const listed = listedSteps(progress, minutes, [...cardStep(older), ...ending]);
  // The minutes that are still free go to the cards of earlier days that gain most from one more look.
  const free = Math.floor(minutes * maxShareWhenFilled) - minutesOf([...cardStep(older), ...listed, ...ending]);
  const begun = fadedCards(cards, today, morning).filter(({ isMistake }) => !isMistake);
  const fading = free > 1 ? cardsWithin(mostUsefulFirst(begun, now, morning), 60 * (free - 1)) : [];
  const steps = [...cardStep([...older, ...fading]), ...listed];
  return isExtra && steps.length === 0 ? [] : [...steps, ...ending];
}

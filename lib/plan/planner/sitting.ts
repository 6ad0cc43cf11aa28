// The one sitting of a learner whose interview is today or tomorrow: a fixed list, less what they have done. It ends on
// tonight's misses and the cheat sheet, which prints them.
import { mockMinutes } from '../dates.ts';
import { minutesOf, wholeMinutes } from '../minutes.ts';
import { answeredBefore, firstAnswerOf, rehearsalOf } from '../question-choice.ts';
import { templateStep } from '../rehearsals.ts';
import { sittingLengths } from '../settings.ts';
import { minutesForFirstPage } from '../sheet-minutes.ts';
import type { SittingPart } from '../sitting-part.ts';
import { keysReadIn, type PlanCard, type Progress, type Step, type UnreadText } from '../types.ts';
import { cardsWithin, fadedCards, mostUsefulFirst, secondsOfAll } from './card-choice.ts';
import { essentialsToAsk } from './essential-cards.ts';
import { distinct, mistakesOf } from './waiting-cards.ts';

/** The time to ask again what a learner misses who gets one answer in four wrong. */
const shareForMisses = 1 / 9;
/** More would cost two hours their mock. */
const maxMinutesForMisses = 8;
/** Earlier mistakes get up to this share before any part of a longer sitting. */
const maxShareForEarlierMisses = 1 / 5;
/** What belongs to a longer sitting may fill this one only up to this share, so that it has slack too. */
const maxShareWhenFilled = 0.9;
const breakMinutes = 5;
/** A break needs this much work on either side. */
const minMinutesAroundBreak = 30;
/** With less work between them, an answer would only repeat its template. */
const minMinutesAfterTemplate = 10;

/** A miss of today may be about a chapter that the sitting is still to teach, so it waits for the end. */
const earlierMistakes = (progress: Progress): readonly PlanCard[] => mistakesOf(progress).filter(({ first }) => !first);

/** A question that was answered on an earlier day is said again, unless it is ready. */
function answerStep({ questions, today }: Progress, id: string): Step | undefined {
  const question = questions.find((one) => one.id === id);
  if (!question) return undefined;
  if (!question.said || question.said.isOnlyTemplate) return firstAnswerOf(question);
  return question.said.isReady ? undefined : answeredBefore([question], today.date).map(rehearsalOf)[0];
}

/** The sitting whose parts are being chosen, and the one that the learner has time for. */
type Lengths = { readonly length: number; readonly own: number };

/** This part in a sitting of this `length`, after these passages are `read`. Undefined if it is done or not taught. */
function stepOf(
  part: SittingPart,
  { length, own }: Lengths,
  progress: Progress,
  read: ReadonlySet<string>,
): Step | undefined {
  const isTaught = ({ needs }: { readonly needs: readonly string[] }): boolean => needs.every((key) => read.has(key));
  if (part.kind === 'lesson') {
    const passages = part.passages.filter(({ from, isDetour }) => from <= (isDetour ? Math.min(length, own) : length));
    const step = { slug: part.lesson, passages: passages.map(({ anchor }) => anchor) };
    return passages.length > 0 ? { kind: 'lesson', ...step, minutes: wholeMinutes(minutesOf(passages)) } : undefined;
  }
  if (part.from > length || ('needs' in part && !isTaught(part))) return undefined;
  switch (part.kind) {
    case 'answer':
      return answerStep(progress, part.question);
    case 'template':
      return progress.hasTemplate ? undefined : templateStep(part.question);
    case 'quiz': {
      const asked = part.questions.filter(isTaught);
      const questions = asked.map(({ id }) => id);
      return asked.length > 0 ? { kind: 'quiz', questions, minutes: wholeMinutes(minutesOf(asked)) } : undefined;
    }
    case 'mock':
      return progress.lastMock === progress.today.date ? undefined : { kind: 'mock', minutes: mockMinutes };
    default:
      return { kind: 'break', minutes: breakMinutes };
  }
}

/** A template gives way to the same question, said aloud soon after it. */
function withoutRepeats(steps: readonly Step[]): readonly Step[] {
  return steps.filter((step, at) => {
    if (step.kind !== 'template') return true;
    const aloud = steps.findIndex((other) => other.kind === 'answer' && other.question === step.question);
    return aloud < 0 || minutesOf(steps.slice(at + 1, aloud)) >= minMinutesAfterTemplate;
  });
}

/** The minutes for a sitting's own parts, and those that it may fill with parts of a longer one. */
type Rooms = { readonly own: number; readonly longer: number };

/** The parts that fit: those of the shortest sitting first, and then those of each longer one. */
function listedSteps(progress: Progress, minutes: number, rooms: Rooms): readonly Step[] {
  let chosen: readonly (Step | undefined)[] = progress.sitting.map(() => undefined);
  const stepsIn = (some: typeof chosen): readonly Step[] => withoutRepeats(some.filter((step) => step !== undefined));
  const own = Math.max(minutes, sittingLengths[0]);
  const parts = [...progress.sitting.entries()];
  for (const [length, at, part] of sittingLengths.flatMap((one) => parts.map((entry) => [one, ...entry] as const))) {
    const isLonger = length > own;
    const step = stepOf(part, { length, own }, progress, new Set(keysReadIn(stepsIn(chosen.slice(0, at)))));
    if (!step || (isLonger && step.kind === 'break')) continue;
    // A part that does not fit ends the list, since later ones use its terms.
    if (minutesOf(stepsIn(chosen.with(at, step))) > (isLonger ? rooms.longer : rooms.own)) break;
    chosen = chosen.with(at, step);
  }
  const steps = stepsIn(chosen);
  const minutesAround = (at: number): number => Math.min(minutesOf(steps.slice(0, at)), minutesOf(steps.slice(at + 1)));
  return steps.filter(({ kind }, at) => kind !== 'break' || minutesAround(at) >= minMinutesAroundBreak);
}

/** The open mistakes of earlier days, the essential cards, and then those that gain most by `morning`. */
function openingOf(progress: Progress, minutes: number, morning: number): readonly Step[] {
  const { cards, today, now } = progress;
  const begun = fadedCards(cards, today, morning).filter(({ isMistake }) => !isMistake);
  const first = [...earlierMistakes(progress), ...essentialsToAsk(progress, 1, morning)];
  const asked = cardsWithin(distinct([...first, ...mostUsefulFirst(begun, now, morning)]), 60 * minutes);
  const taken = Math.min(minutes, wholeMinutes(secondsOfAll(asked) / 60));
  return asked.length > 0 && taken > 0 ? [{ kind: 'cards', cards: asked.map(({ id }) => id), minutes: taken }] : [];
}

/** What is unread of a chapter's core, without what the hour leaves out on purpose. */
export function mainIdeasOf({ sitting }: Progress, { lesson, passages }: UnreadText): UnreadText {
  const listed = sitting.flatMap((part) => (part.kind === 'lesson' && part.lesson === lesson ? part.passages : []));
  const detours = listed.flatMap(({ anchor, isDetour }) => (isDetour ? anchor : []));
  return { lesson, passages: passages.filter(({ anchor, isCore }) => isCore && !detours.includes(anchor)) };
}

/** `isExtra`: the learner has finished a sitting and asks for more. Cards must be known by `morning`. */
export function sittingOf(progress: Progress, minutes: number, morning: number, isExtra = false): readonly Step[] {
  const wanted = Math.min(secondsOfAll(earlierMistakes(progress)) / 60, minutes * maxShareForEarlierMisses);
  // Earlier mistakes always get a minute. It comes from tonight's misses, so that a full sitting keeps all its parts.
  const lent = Number(wanted > 0);
  const forMisses = Math.max(1, Math.min(wholeMinutes(minutes * shareForMisses), maxMinutesForMisses) - lent);
  const ending: readonly Step[] = [
    { kind: 'cards', cards: [], isMisses: true, minutes: forMisses },
    ...(isExtra && progress.hadSheet ? [] : [{ kind: 'sheet', minutes: minutesForFirstPage } as const]),
  ];
  const left = minutes - minutesOf(ending);
  const filled = Math.floor(minutes * maxShareWhenFilled) - minutesOf(ending);
  const listed = listedSteps(progress, minutes, { own: left - lent, longer: filled - wanted });
  const forCards = Math.min(left - minutesOf(listed), Math.max(filled - minutesOf(listed), Math.ceil(wanted)));
  const steps = [...openingOf(progress, forCards, morning), ...listed];
  return isExtra && steps.length === 0 ? [] : [...steps, ...ending];
}

// The plan: what to do tonight, what the evenings until the interview are for, and what has no time. It is computed
// from the learner's progress each time. So a missed evening leaves no debt: the chapters get shorter instead.
import type { Depth } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { isNew, newCardsPerDay } from '#lib/cards/schedule/queue.ts';
import { isFinished } from '#lib/cards/schedule/review.ts';
import { retrievability } from '#lib/cards/schedule/schedule.ts';
import { addDays, daysBetween } from '#lib/day.ts';
import { afterSteps } from './adjusted.ts';
import { cardsWithin, dueCards, fadedCards, secondsOfAll } from './card-choice.ts';
import { readingSteps } from './chapters.ts';
import { interviewMorning, isImminent, reviewEvenings } from './dates.ts';
import type { Filled } from './evening.ts';
import { forecast, type Outlook } from './forecast.ts';
import { minutesOf, wholeMinutes } from './minutes.ts';
import { loadOf } from './review-load.ts';
import {
  cardsIn,
  cardsReadIn,
  lacksCore,
  type OpenChapter,
  type Plan,
  type PlanCard,
  type PlanSettings,
  type Progress,
  type Step,
} from './types.ts';

const cardsOnTheDay = 10;
/** For reading the cheat sheet's general part, and each of its answers. */
export const sheetMinutes = { general: 2, answer: 1 };
/** The plan looks at most a year ahead. */
const maxEvenings = 366;
/** The share of an evening for imported cards and those of other lessons, so that they do not become the plan. */
const maxForExtras = 0.2;
/** A card that the learner will know this surely on the day needs no other look. */
const knownEnough = 0.97;

/** The plan leaves out new cards above the learner's level, but keeps those they have begun. */
function atLevel(progress: Progress, level: Depth): Progress {
  const isMeant = ({ depth }: { readonly depth: Depth }): boolean => !isBeyond(depth, level);
  return {
    ...progress,
    questions: progress.questions.map((question) => ({ ...question, needs: question.needs.filter(isMeant) })),
    cards: progress.cards.filter((card) => card.memory !== null || card.first || isMeant(card)),
    passedOver: progress.passedOver.filter(isMeant),
  };
}

const isBeginner = ({ hasRead, cards, questions }: Progress): boolean =>
  !hasRead && cards.every(isNew) && questions.every(({ said }) => said === null);

export type PlanOptions = {
  /** For the rest of an evening that was begun: the minutes that are left. */
  readonly minutes?: number | undefined;
  /** The learner has finished tonight's steps and asks for more. */
  readonly isExtra?: boolean | undefined;
};

export function planFor(
  all: Progress,
  wanted: PlanSettings,
  { minutes: minutesTonight = wanted.minutes, isExtra = false }: PlanOptions = {},
): Plan {
  const progress = atLevel(all, wanted.level);
  const { today, now, startedOn, chapters } = progress;
  const morning = interviewMorning(wanted.interview, today, now);
  const interview = morning === null ? null : wanted.interview;
  const days = interview === null ? 1 : daysBetween(today.date, interview);
  // A learner who starts at the last minute, or has not studied until then, gets the best use of one sitting.
  const isLastMinute = isImminent(interview, today.date) && (startedOn === today.date || isBeginner(progress));
  if (days === 0 && !isLastMinute) return { tonight: morningOf(progress), later: [], leftOut: nothing };

  const evenings = Math.min(Math.max(1, days), maxEvenings);
  const reviews = interview === null ? 0 : reviewEvenings(startedOn, interview);
  // Even one of the last evenings teaches if the learner lacks an essential core, or asks for more and lacks any.
  const mustTeach = chapters.some((chapter) => lacksCore(chapter) && (isExtra || chapter.isEssential));
  const teaching = Math.max(evenings - reviews, Number(isLastMinute || mustTeach));
  const frame = { settings: { ...wanted, interview }, minutesTonight, evenings, isLastMinute, morning: morning ?? now };
  const plan = planWithQuickRecall(progress, { ...frame, teaching });
  // The evening that practises teaches instead if a core would be lost.
  const isShort = plan.leftOut.lessons.length > 0 && evenings - teaching > 1;
  return isShort ? planWithQuickRecall(progress, { ...frame, teaching: teaching + 1 }) : plan;
}

/** The quick recall cards of these unread chapters. */
function quickRecallIn({ quickRecall }: Progress, chapters: readonly OpenChapter[]): readonly PlanCard[] {
  const ids = chapters.flatMap(({ passages }) => passages.flatMap(({ cards }) => cards));
  return quickRecall.flatMap((id) => (ids.includes(id) ? { id, depth: 'mid', memory: null } : []));
}

/** The last evening that teaches also asks the quick recall cards of the chapters that are left out. */
function planWithQuickRecall(progress: Progress, frame: Frame): Plan {
  const plan = planWithin(progress, frame);
  const leftOut = progress.chapters.filter((one) => !one.isEssential && plan.leftOut.lessons.includes(one.lesson));
  const read = cardsReadIn(progress, plan.tonight);
  const cards = quickRecallIn(progress, leftOut).filter(({ id }) => !read.includes(id));
  if (frame.teaching !== 1 || cards.length === 0) return plan;
  return planWithin({ ...progress, passedOver: [...cards, ...progress.passedOver] }, frame);
}

type Frame = Omit<Outlook, 'load' | 'fadedSeconds'> & {
  readonly evenings: number;
  /** When the cards must be known. */
  readonly morning: number;
};

function planWithin(progress: Progress, frame: Frame): Plan {
  const { settings, minutesTonight, evenings, teaching, isLastMinute, morning } = frame;
  const { today, cards } = progress;
  const { due, fresh } = waitingCards(progress, 60 * settings.minutes * maxForExtras);
  const faded = fadedCards(cards, today, morning).filter(
    (card) => !due.includes(card) && retrievability(card.memory!, morning) < knownEnough,
  );
  const waiting = teaching > 0 ? [...due, ...fresh] : due;
  const load = loadOf(cards, today, evenings).with(0, secondsOfAll(waiting));
  const sheet = sheetStep(progress);
  const opening = isLastMinute && !progress.hadSheet && minutesTonight >= sheet.minutes ? [sheet] : [];
  const filled = forecast(progress, {
    settings: { ...settings, minutes: settings.minutes - minutesOf(opening) },
    minutesTonight: minutesTonight - minutesOf(opening),
    load,
    teaching,
    fadedSeconds: secondsOfAll(faded),
    isLastMinute,
  });
  const [{ reviewMinutes, steps }, ...later] = filled as [Filled, ...Filled[]];
  // The cards' minutes are rounded. A full evening does not use that for more cards.
  const rounding = secondsOfAll(waiting) < 60 * reviewMinutes + 30 || teaching === 0 ? 29 : 0;
  const asked = cardsWithin(teaching > 0 ? waiting : [...due, ...faded], 60 * reviewMinutes + rounding);
  const review = cardStep(asked, reviewMinutes);
  const tonight = isLastMinute ? [...withSheet(steps, opening), ...review] : [...review, ...steps];
  const hasSpare = teaching > 0 && !isLastMinute && asked.length === waiting.length;
  return {
    tonight: hasSpare ? withSpareCards(tonight, progress, minutesTonight) : tonight,
    later: later.map(({ reviewMinutes: minutes, steps }, at) => ({
      date: addDays(today.date, at + 1),
      steps: minutes > 0 ? [{ kind: 'cards', cards: [], minutes }, ...steps] : steps,
    })),
    leftOut: settings.interview === null ? nothing : leftOutOf(progress, filled),
  };
}

/** The sheet has an answer to each question that the learner has tried, or whose chapter they have read. */
function sheetStep({ chapters, questions }: Progress): Step {
  const isRead = (id: string): boolean => chapters.some((chapter) => chapter.question === id && !lacksCore(chapter));
  const answers = questions.filter(({ id, said }) => said !== null || isRead(id)).length;
  return { kind: 'sheet', minutes: sheetMinutes.general + answers * sheetMinutes.answer };
}

/** The cheat sheet shows the answers, so it follows the rehearsals that open a sitting. */
function withSheet(steps: readonly Step[], opening: readonly Step[]): readonly Step[] {
  const at = steps.findIndex((step) => step.kind !== 'answer' || !step.isRehearsal);
  return steps.toSpliced(at < 0 ? steps.length : at, 0, ...opening);
}

/** A card that was graded today, in a chapter or in the review, comes tomorrow at the earliest. */
const dueTonight = ({ cards, today }: Progress): readonly PlanCard[] =>
  dueCards(cards, today).filter((card) => !isFinished(card, today.start));

/**
 * The due cards, and then the new ones: those that the learner kept, missed or passed over. Extra cards get at most
 * these seconds.
 */
function waitingCards(progress: Progress, seconds: number): Record<'due' | 'fresh', readonly PlanCard[]> {
  const { cards, begunToday } = progress;
  const due = dueTonight(progress);
  const brought = cards.filter((card) => isNew(card) && (card.memory !== null || card.first));
  const passedOver = progress.passedOver
    .filter(({ id }) => brought.every((card) => card.id !== id))
    .map((card): PlanCard => ({ ...card, memory: null }));
  const asked = [...brought, ...passedOver].slice(0, newCardsPerDay);
  const others = cards.filter((card) => card.extra && card.memory === null && !card.first);
  const limited = due.filter(({ extra, first }) => extra && !first);
  const shared = cardsWithin([...limited, ...others.slice(0, Math.max(0, newCardsPerDay - begunToday))], seconds);
  return {
    due: due.filter((card) => shared.includes(card) || !limited.includes(card)),
    fresh: [...asked, ...shared.filter(isNew)],
  };
}

const nothing: Plan['leftOut'] = { lessons: [], questions: [] };

function leftOutOf(progress: Progress, evenings: readonly Filled[]): Plan['leftOut'] {
  const { chapters, questions } = afterSteps(
    progress,
    evenings.flatMap(({ steps }) => steps),
  );
  const isUnanswered = (question: string): boolean => questions.some(({ id, said }) => id === question && !said);
  return {
    lessons: chapters.filter(lacksCore).map(({ lesson }) => lesson),
    questions: chapters.flatMap((one) => (lacksCore(one) ? [] : (one.question ?? []))).filter(isUnanswered),
  };
}

function cardStep(cards: readonly PlanCard[], maxMinutes = Number.POSITIVE_INFINITY): readonly Step[] {
  const minutes = Math.min(maxMinutes, wholeMinutes(secondsOfAll(cards) / 60));
  return cards.length > 0 && minutes > 0 ? [{ kind: 'cards', cards: cards.map(({ id }) => id), minutes }] : [];
}

/** Once there is nothing to read, the time that is left goes to the deck's other cards. */
function withSpareCards(steps: readonly Step[], progress: Progress, minutes: number): readonly Step[] {
  const { cards, chapters, begunToday } = progress;
  if (chapters.some(lacksCore) || steps.some(({ kind }) => kind === 'lesson')) return steps;
  const planned = new Set(cardsIn(steps));
  const learnt = cards.filter((card) => isNew(card) && planned.has(card.id)).length;
  const isOpen = ({ id }: PlanCard): boolean => !planned.has(id);
  const fresh = cards.filter(isNew).filter(isOpen);
  const others = [
    ...dueTonight(progress).filter(isOpen),
    ...fresh.slice(0, Math.max(0, newCardsPerDay - begunToday - learnt)),
  ];
  const free = minutes - minutesOf(steps);
  const [spare] = cardStep(cardsWithin(others, 60 * free), free);
  if (!spare) return steps;
  const all = [...steps, spare].filter(({ kind }) => kind === 'cards');
  return [
    { kind: 'cards', cards: cardsIn(all), minutes: minutesOf(all) },
    ...steps.filter(({ kind }) => kind !== 'cards'),
  ];
}

/** On the day of the interview: a few unseen or faded cards, the cheat sheet, and unread essential cores. */
function morningOf(progress: Progress): readonly Step[] {
  const { cards, chapters, now, today } = progress;
  const others = chapters.filter(({ isEssential }) => !isEssential);
  const asked = [...quickRecallIn(progress, others), ...fadedCards(cards, today, now)].slice(0, cardsOnTheDay);
  const cores = chapters
    .filter(({ isEssential }) => isEssential)
    .flatMap(({ lesson, passages }) => readingSteps({ lesson, passages: passages.filter(({ isCore }) => isCore) }));
  return [...cardStep(asked), sheetStep(progress), ...cores];
}

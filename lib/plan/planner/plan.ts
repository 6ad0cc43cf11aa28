// The plan: what to do tonight, what the evenings until the interview are for, and what has no time. It is computed
// from the learner's progress each time. So a missed evening leaves no debt: the chapters get shorter instead.
import type { Depth } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { isNew } from '#lib/cards/schedule/queue.ts';
import { maxEveningsForFaded } from '#lib/cards/schedule/review.ts';
import { retrievability } from '#lib/cards/schedule/schedule.ts';
import { addDays, daysBetween } from '#lib/day.ts';
import { afterSteps } from '../adjusted.ts';
import { interviewMorning, isImminent, reviewEvenings } from '../dates.ts';
import { minutesOf, wholeMinutes } from '../minutes.ts';
import { sheetMinutesOf } from '../sheet-minutes.ts';
import {
  cardsReadIn,
  type Evening,
  lacksCore,
  noCuts,
  type OpenChapter,
  type Plan,
  type PlanCard,
  type PlanSettings,
  type Progress,
  type Step,
} from '../types.ts';
import { cardsWithin, dueCards, fadedCards, mostUsefulFirst, secondsOfAll } from './card-choice.ts';
import { readingSteps } from './chapters.ts';
import type { Outlook } from './course-steps.ts';
import { cutsOf } from './cuts.ts';
import { essentialsFirst, essentialsToAsk, warmUpCards } from './essential-cards.ts';
import { type Filled, forecast } from './forecast.ts';
import { promiseOf } from './promise.ts';
import { loadOf } from './review-load.ts';
import { mainIdeasOf, sittingOf } from './sitting.ts';
import { distinct, isClosedQuestion, mistakesOf, spareCards, waitingCards, withoutResting } from './waiting-cards.ts';

/** The plan looks at most a year ahead. */
const maxEvenings = 366;
/** A card that the learner will know this surely on the day needs no other look. */
const knownEnough = 0.97;

/** The plan leaves out new cards above the learner's level, but keeps those they have begun. */
function atLevel(progress: Progress, level: Depth): Progress {
  const isMeant = ({ depth }: { readonly depth: Depth }): boolean => !isBeyond(depth, level);
  return {
    ...progress,
    questions: progress.questions.map((question) => ({ ...question, needs: question.needs.filter(isMeant) })),
    cards: progress.cards.filter((card) => card.memory !== null || card.first || card.isMistake || isMeant(card)),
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
  // A learner who asks for more works ahead of the promise.
  const progress = withoutResting(atLevel(isExtra ? { ...all, promise: null } : all, wanted.level));
  const { today, now, startedOn, chapters } = progress;
  const morning = interviewMorning(wanted.interview, today, now);
  const interview = morning === null ? null : wanted.interview;
  const days = interview === null ? 1 : daysBetween(today.date, interview);
  // A learner who starts at the last minute, or has not studied until then, gets the best use of one sitting.
  if (isImminent(interview, today.date) && (startedOn === today.date || isBeginner(progress))) {
    const sitting = { tonight: sittingOf(progress, minutesTonight, morning ?? now, isExtra), later: [] };
    return { ...sitting, leftOut: cutsOf(progress, sitting), isSitting: true };
  }
  if (days === 0) return { tonight: morningOf(progress, minutesTonight), later: [], leftOut: noCuts };

  const evenings = Math.min(Math.max(1, days), maxEvenings);
  const reviews = interview === null ? 0 : reviewEvenings(startedOn, interview);
  // Even one of the last evenings teaches if the learner lacks an essential core, or asks for more and lacks any.
  const mustTeach = chapters.some((chapter) => lacksCore(chapter) && (isExtra || chapter.isEssential));
  const teaching = Math.max(evenings - reviews, Number(mustTeach));
  const settings = { ...wanted, interview };
  return planWithQuickRecall(progress, { settings, minutesTonight, evenings, teaching, morning: morning ?? now });
}

/** The quick recall cards of these unread chapters. */
function quickRecallIn({ quickRecall }: Progress, chapters: readonly OpenChapter[]): readonly PlanCard[] {
  const ids = chapters.flatMap(({ passages }) => passages.flatMap(({ cards }) => cards));
  return quickRecall.flatMap((id) => (ids.includes(id) ? { id, depth: 'mid', memory: null } : []));
}

/** The last evenings also ask the quick recall cards of the chapters that are left out. */
function planWithQuickRecall(progress: Progress, frame: Frame): Plan {
  const plan = planWithin(progress, frame);
  const leftOut = progress.chapters.filter((one) => !one.isEssential && plan.leftOut.lessons.includes(one.lesson));
  const read = cardsReadIn(progress, plan.tonight);
  const cards = quickRecallIn(progress, leftOut).filter(({ id }) => !read.includes(id));
  if (frame.teaching > 1 || cards.length === 0) return plan;
  return planWithin({ ...progress, passedOver: [...cards, ...progress.passedOver] }, frame);
}

type Frame = Omit<Outlook, 'load' | 'fadedSeconds' | 'mistakeSeconds'> & {
  readonly evenings: number;
  /** When the cards must be known. */
  readonly morning: number;
};

const fitsRounded = (seconds: number, minutes: number): boolean => seconds < 60 * minutes + 30;

function planWithin(progress: Progress, frame: Frame): Plan {
  const { settings, minutesTonight, evenings, teaching, morning } = frame;
  const { now, today, cards } = progress;
  const mistakes = mistakesOf(progress);
  const days = settings.interview === null ? Number.POSITIVE_INFINITY : evenings;
  const first = [...mistakes, ...essentialsToAsk(progress, days, morning)];
  const waiting = distinct([...first, ...waitingCards(progress, settings.minutes, teaching > 0)]);
  const faded = fadedCards(cards, today, morning).filter(
    (card) => !waiting.includes(card) && retrievability(card.memory!, morning) < knownEnough,
  );
  const filled = forecast(progress, {
    ...frame,
    load: loadOf(
      cards.filter((card) => !isClosedQuestion(card)),
      today,
      evenings,
    ).with(0, secondsOfAll(waiting)),
    mistakeSeconds: secondsOfAll(mistakes),
    fadedSeconds: secondsOfAll(faded),
  });
  const [{ steps }, ...coming] = filled as [Filled, ...Filled[]];
  const isAllRead = !progress.chapters.some(lacksCore) && steps.every(({ kind }) => kind !== 'lesson');
  const free = minutesTonight - minutesOf(steps);
  const isLastWeek = settings.interview !== null && evenings <= maxEveningsForFaded;
  const due = waiting.filter((card) => !first.includes(card) && !isNew(card));
  // If some due cards must wait anyway, they compete with the fading ones.
  const settled = fitsRounded(secondsOfAll([...first, ...due]), free) ? waiting : first;
  const useful = distinct([
    ...(isLastWeek ? [...settled, ...mostUsefulFirst([...due, ...faded], now, morning)] : []),
    ...waiting,
    ...dueCards(cards.filter(isClosedQuestion), today),
    ...(teaching > 0 && isAllRead ? spareCards(progress, waiting) : []),
  ]);
  const asked = essentialsFirst(progress, days, cardsFor(useful, free, [mistakes, first, waiting]));
  const plan = {
    tonight: [...cardStep(asked, free), ...steps],
    later: coming.map(
      ({ reviewMinutes: minutes, steps }, at): Evening => ({
        date: addDays(today.date, at + 1),
        steps: minutes > 0 ? [{ kind: 'cards', cards: [], minutes }, ...steps] : steps,
      }),
    ),
  };
  if (settings.interview === null) return { ...plan, leftOut: noCuts };
  const promised = filled.map((evening) => evening.promised);
  return { ...plan, leftOut: cutsOf(progress, plan), promise: promiseOf(promised, progress, settings) };
}

/** The sheet has an answer to each question that the learner has tried, or whose chapter they have read. */
function sheetStep({ chapters, questions }: Progress): Step {
  const isRead = (id: string): boolean => chapters.some((chapter) => chapter.question === id && !lacksCore(chapter));
  const answers = questions.filter(({ id, said }) => said !== null || isRead(id)).length;
  return { kind: 'sheet', minutes: sheetMinutesOf(answers) };
}

function cardStep(cards: readonly PlanCard[], maxMinutes = Number.POSITIVE_INFINITY): readonly Step[] {
  const minutes = Math.min(maxMinutes, wholeMinutes(secondsOfAll(cards) / 60));
  return cards.length > 0 && minutes > 0 ? [{ kind: 'cards', cards: cards.map(({ id }) => id), minutes }] : [];
}

/** The first cards that fit. Their minutes are rounded down only to finish one of the `groups` at its top. */
function cardsFor(
  cards: readonly PlanCard[],
  minutes: number,
  groups: readonly (readonly PlanCard[])[],
): readonly PlanCard[] {
  const finished = groups.map(secondsOfAll).filter((seconds) => fitsRounded(seconds, minutes));
  return cardsWithin(cards, Math.max(60 * minutes, ...finished));
}

/** On the day of the interview: the mistakes, a few essential cards, unread essential cores, and the sheet. */
function morningOf(progress: Progress, minutes: number): readonly Step[] {
  const { chapters } = progress;
  const others = chapters.filter(({ isEssential }) => !isEssential);
  const mistakes = cardsWithin(mistakesOf(progress), 60 * minutes);
  const asked = [...mistakes, ...warmUpCards(progress, quickRecallIn(progress, others))];
  const cores = chapters
    .filter(({ isEssential }) => isEssential)
    .flatMap((chapter) => readingSteps(mainIdeasOf(progress, chapter)));
  return [...cardStep(asked), ...cores, sheetStep(afterSteps(progress, cores))];
}

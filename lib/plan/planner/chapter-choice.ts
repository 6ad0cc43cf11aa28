// Chooses how much of each chapter fits until the interview: the essential cores and their answers, the reserved
// steps, the other cores, their answers, and then the rest.

import { afterSteps } from '../adjusted.ts';
import { topicsOf } from '../posts.ts';
import { firstAnswerOf, isFirstAnswer } from '../question-choice.ts';
import { closingQuiz, lacksCore, type OpenChapter, type Progress, passageKey, type Step } from '../types.ts';
import {
  type ChapterSchedule,
  type EveningCapacity,
  isSideTopic,
  type Portion,
  type Schedule,
  scheduleChapters,
} from './chapters.ts';
import { begunUnanswered, packChapters } from './packed-chapters.ts';
import { type FullSchedule, type ReservedStep, withReserved } from './reserved.ts';

/** Each size includes those before it, except that `text` is all the reading without the answer. */
const sizes = { none: 0, core: 1, text: 2, answer: 3, whole: 4 } as const;
type Sizes = ReadonlyMap<OpenChapter, number>;

/** A core is easier to follow in one piece, so a plan is packed only if it then loses less. */
type Manner = 'unbroken' | 'packed';

type Task = {
  readonly progress: Progress;
  readonly rooms: EveningCapacity;
  readonly reserved: readonly ReservedStep[];
};

/** Three cores in a row are hard to take in, so an evening has them only to save a core or a reserved question. */
const maxUnanswered = 2;

function portionsOf(chosen: Sizes, progress: Progress): readonly Portion[] {
  const { chapters, questions } = progress;
  const taught = new Map<string, Portion['passages']>();
  function isTaught(key: string): boolean {
    const [lesson = '', anchor] = key.split('#');
    return taught.get(lesson)?.some((passage) => passage.anchor === anchor) ?? false;
  }
  return chapters.flatMap((chapter): readonly Portion[] => {
    const { lesson } = chapter;
    const isEssential = chapter.isEssential && lacksCore(chapter);
    const size = chosen.get(chapter) ?? sizes.none;
    if (size === sizes.none) return [];
    const question = size >= sizes.answer ? questions.find(({ id }) => id === chapter.question) : undefined;
    const open = question?.said === null ? question : undefined;
    const needs = (open?.needs ?? []).map(({ id }) => id);
    const lastNeeded = chapter.passages.findLastIndex(
      ({ anchor, isCore }) => !isCore && needs.includes(passageKey(lesson, anchor)),
    );
    const passages = chapter.passages.filter(
      ({ isCore }, at) => size === sizes.whole || size === sizes.text || isCore || at <= lastNeeded,
    );
    taught.set(lesson, passages);
    const answer = open && needs.every(isTaught) ? firstAnswerOf(open) : undefined;
    return answer || passages.length > 0 ? [{ lesson, passages, isEssential, answer }] : [];
  });
}

const isUnanswered = ({ question }: OpenChapter, { questions }: Progress): boolean =>
  questions.some(({ id, said }) => id === question && said === null);

/** The learner stopped at the break, and has the rest and the answer ahead. */
const isAtBreak = (chapter: OpenChapter, progress: Progress): boolean =>
  isUnanswered(chapter, progress) && chapter.passages[0]?.anchor === closingQuiz;

/** A side topic whose chapter was read without its answer waits for minutes that nothing else needs. */
const isOwed = (chapter: OpenChapter, progress: Progress): boolean =>
  isUnanswered(chapter, progress) &&
  (lacksCore(chapter) || isAtBreak(chapter, progress) || !isSideTopic(chapter, progress));

const answersIn = ({ evenings }: ChapterSchedule): number => evenings.flat().filter(isFirstAnswer).length;
const answersTonight = ({ evenings }: ChapterSchedule): boolean => evenings[0]?.some(isFirstAnswer) ?? false;

/**
 * The chapters and the reserved steps of each evening. What is left of a chapter whose core was read earlier is not
 * among them: it waits for spare time, so that it never holds up the next chapter.
 */
export function chooseChapters(
  progress: Progress,
  rooms: EveningCapacity,
  reserved: readonly ReservedStep[],
): Schedule {
  const task = { progress, rooms, reserved };
  const unbroken = chooseOrder(task, 'unbroken');
  if (!rooms.hasEnd) return unbroken.evenings;
  const losses = lossesOf(unbroken, task);
  if (losses.every((count) => count === 0)) return unbroken.evenings;
  const packed = chooseOrder(task, 'packed');
  const gains = lossesOf(packed, task).map((count, at) => losses[at]! - count);
  return ((gains.find((gain) => gain !== 0) ?? 0) > 0 ? packed : unbroken).evenings;
}

/** Counts each kind of thing that a schedule gives up, the worst kind first. */
function lossesOf({ evenings, placed }: FullSchedule, { progress, reserved }: Task): readonly number[] {
  const after = afterSteps({ ...progress, cards: [] }, evenings.flat());
  const unread = after.chapters.filter(lacksCore);
  // An answer on a side topic may still give way to the cards, so it is no reason to pack a plan.
  const unasked = after.chapters.filter((one) => isUnanswered(one, after) && !isSideTopic(one, progress));
  // A plan that is under way is packed to keep its chapters whole. A new one is not.
  const shortened = after.chapters.filter(
    ({ passages }, at) => progress.hasRead && passages.length > 0 && lacksCore(progress.chapters[at]!),
  );
  const dropped = reserved.filter((one) => !placed.includes(one));
  // A plan that is tight already would lose an owed answer with the next missed evening.
  const tonight = topicsOf(evenings[0]!);
  const waiting = placed.filter(({ step }) => isFirstAnswer(step) && !tonight.includes(topicsOf([step])[0]!));
  return [
    unread.filter(({ isEssential }) => isEssential),
    progress.kept.filter(
      (id) => unread.some(({ lesson }) => lesson === id) || unasked.some(({ question }) => question === id),
    ),
    unasked.filter(({ isEssential }) => isEssential),
    dropped.filter(({ step }) => step.kind === 'answer'),
    dropped.filter(({ step }) => step.kind === 'mock'),
    unread.filter(({ isMuchAsked }) => isMuchAsked),
    dropped.filter(({ step }) => step.kind === 'template'),
    unread.length + unasked.length > 0 ? waiting : [],
    unread,
    unasked,
    // Of two schedules that ask as many questions, the better one has those that are asked most.
    ...after.chapters.map((one) => unasked.filter((other) => other === one)),
    dropped,
    evenings.filter((steps) => begunUnanswered(steps) > maxUnanswered),
    shortened.filter(({ isEssential }) => isEssential),
    shortened,
  ].map(({ length }) => length);
}

function chooseOrder(task: Task, manner: Manner): FullSchedule {
  const { progress, rooms } = task;
  const asksMain = ({ evenings }: ChapterSchedule): boolean =>
    afterSteps({ ...progress, cards: [] }, evenings.flat()).questions.every(
      ({ id, said }) => said || !progress.chapters.some(({ question, isReserved }) => isReserved && question === id),
    );
  const gentle = chooseInOrder(progress.chapters, { ...task, rooms: { ...rooms, maxUnanswered } }, manner);
  if (gentle.hasAllCores && (!rooms.hasEnd || asksMain(gentle))) return gentle;
  const dense = chooseInOrder(progress.chapters, task, manner);
  if (dense.hasAllCores && (!gentle.hasAllCores || asksMain(dense))) return dense;
  if (gentle.hasAllCores) return gentle;
  // A plan without room may lose an evening, so it begins with what matters most.
  const urgency = (chapter: OpenChapter): number =>
    2 * Number(lacksCore(chapter) || isAtBreak(chapter, progress)) + Number(chapter.isEssential);
  const urgentFirst = progress.chapters.toSorted((one, two) => urgency(two) - urgency(one));
  return chooseInOrder(urgentFirst, task, manner);
}

function chooseInOrder(
  inOrder: readonly OpenChapter[],
  { progress, rooms, reserved }: Task,
  manner: Manner,
): FullSchedule & { readonly hasAllCores: boolean } {
  const { chapters, questions, kept } = progress;
  const isPacked = manner === 'packed';
  const deal = isPacked ? packChapters : scheduleChapters;
  const unread = chapters.filter(lacksCore);
  const atBreak = isPacked ? [] : chapters.filter((chapter) => isAtBreak(chapter, progress));
  const attempt = (chosen: Sizes, hasEnd = rooms.hasEnd): FullSchedule =>
    withReserved(deal(portionsOf(chosen, { ...progress, chapters: inOrder }), { ...rooms, hasEnd }), reserved, rooms);
  if (!isPacked) {
    const everything = attempt(new Map([...unread, ...atBreak].map((chapter) => [chapter, sizes.whole])));
    const fits = everything.left.length === 0 && everything.placed.length === reserved.length;
    if (fits || !rooms.hasEnd) return { ...everything, hasAllCores: true };
  }

  let chosen: Sizes = new Map(unread.filter(({ isEssential }) => isEssential).map((chapter) => [chapter, sizes.core]));
  let best = attempt(chosen);
  /** The reserved steps that come before the chapters that grow now. */
  let guarded: readonly ReservedStep[] = [];
  const hasAnswered = questions.some(({ said }) => said !== null);
  const sizeOf = (chapter: OpenChapter): number => chosen.get(chapter) ?? sizes.none;
  /** Whether the chapter now has this size. */
  function grow(chapter: OpenChapter, size: number, isUrgent = false): boolean {
    if (sizeOf(chapter) >= size) return true;
    const more = new Map(chosen).set(chapter, size);
    // Only what is urgent may cost the last evening its cards, and never its mistakes.
    const dealt = attempt(more, isUrgent && rooms.hasEnd);
    const losesFirstAnswer = !hasAnswered && answersTonight(best) && !answersTonight(dealt);
    const isInVain = size === sizes.answer && answersIn(dealt) <= answersIn(best) && chosen.has(chapter);
    const losesReserved = guarded.some((one) => best.placed.includes(one) && !dealt.placed.includes(one));
    if (dealt.left.length > best.left.length || losesFirstAnswer || isInVain || losesReserved) return false;
    chosen = more;
    best = dealt;
    return true;
  }

  const unanswered = chapters.filter((chapter) => isOwed(chapter, progress) && (isPacked || lacksCore(chapter)));
  const first = hasAnswered ? [] : (isPacked ? unanswered : [...atBreak, ...chapters.filter(lacksCore)]).slice(0, 1);
  for (const chapter of first) grow(chapter, sizes.answer, true);
  // An evening too short for a core and its answer stops at the break, and the next one has the first answer.
  if (!isPacked && answersIn(best) === 0) for (const chapter of first) grow(chapter, sizes.whole);
  for (const chapter of unread) if (kept.includes(chapter.lesson)) grow(chapter, sizes.core);
  for (const chapter of unanswered) if (kept.includes(chapter.question!)) grow(chapter, sizes.answer);
  for (const chapter of unanswered) if (chapter.isEssential) grow(chapter, sizes.answer);
  // A reserved return needs its first answer.
  guarded = reserved.filter(({ step }) => step.kind === 'answer');
  for (const chapter of unanswered)
    if (guarded.some(({ step }) => step.kind === 'answer' && step.question === chapter.question))
      grow(chapter, sizes.answer);
  const reservedBut = (...kinds: readonly Step['kind'][]): readonly ReservedStep[] =>
    reserved.filter(({ step }) => !kinds.includes(step.kind));
  for (const chapter of unread) {
    // The template and the wizard practise what the most asked chapters teach, so they give way to those.
    guarded = chapter.isMuchAsked ? reservedBut('template', 'wizard') : reserved;
    // A core that does not fit ends the list, so that a shorter one that is asked less does not take its place.
    if (!grow(chapter, sizes.core)) break;
  }
  const hasAllCores = best.left.length === 0 && unread.every((one) => chosen.has(one));
  // The course's order is given up if it loses a core, so the rest of its choice is not needed.
  const isCourseOrder = inOrder === chapters;
  if (isCourseOrder && !hasAllCores) return { ...best, hasAllCores };
  for (const chapter of unanswered.filter((one) => chosen.has(one) || !lacksCore(one))) {
    guarded = chapter.isReserved ? reservedBut('wizard') : reserved;
    grow(chapter, sizes.answer);
  }
  guarded = reserved;
  for (const chapter of [...atBreak, ...unread.filter((one) => chosen.has(one))]) {
    const mayLackAnswer = isCourseOrder && sizeOf(chapter) < sizes.answer;
    const isWhole = grow(chapter, sizes.whole) || (mayLackAnswer && grow(chapter, sizes.text));
    // The same holds for the rest. Only the first evening shortens an essential chapter, to have room for its answer.
    if (!isWhole && !chapter.isEssential) break;
  }
  return { ...best, hasAllCores };
}

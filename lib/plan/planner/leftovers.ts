// What the chapters still lack once they and the reserved steps are dealt: the rest of a shortened one, first answers
// that were put off, and the other second answers. A first answer on a side topic needs time for its return, or else
// it gives way to the cards.
import { daysBetween } from '#lib/day.ts';
import { afterSteps } from '../adjusted.ts';
import { asks, daysUntilReturn, firstAnswerOf, isFirstAnswer, isReturn, rehearsalOf } from '../question-choice.ts';
import {
  keysReadIn,
  lacksCore,
  lessonsIn,
  type OpenChapter,
  type PracticeQuestion,
  type Progress,
  type Step,
} from '../types.ts';
import { isSideTopic, type Schedule } from './chapters.ts';
import { restOf } from './extras.ts';
import { holds } from './reserved.ts';

/** An evening's minutes, and those that its cards keep. */
export type LeftoverRoom = {
  readonly minutes: number;
  /** From a first answer. */
  readonly forCards: number;
  /** From the rest of a chapter, and from a second answer. */
  readonly forUrgentCards: number;
  /** From a first answer on a side topic that does not return. */
  readonly forAllCards: number;
};

type Task = { readonly progress: Progress; readonly rooms: readonly LeftoverRoom[]; readonly hasEnd: boolean };

const never = Number.POSITIVE_INFINITY;

const firstAnsweredOn = (evenings: Schedule, id: string): number =>
  evenings.findIndex((steps) => steps.some((step) => isFirstAnswer(step) && asks(step, id)));

/** The evenings with this step on the first one that may have it and has room. Undefined if there is none. */
function withStep(
  evenings: Schedule,
  step: Step,
  { rooms }: Task,
  share: Exclude<keyof LeftoverRoom, 'minutes'>,
  mayHave: (at: number) => boolean,
): Schedule | undefined {
  const at = rooms.findIndex(
    (room, at) => mayHave(at) && holds({ minutes: room.minutes, forCards: room[share] }, [...evenings[at]!, step]),
  );
  return at < 0 ? undefined : evenings.with(at, [...evenings[at]!, step]);
}

/** The rest of a chapter uses the terms of those before it, so it waits for their cores. */
function withRests(schedule: Schedule, task: Task): Schedule {
  const { progress } = task;
  const { chapters } = afterSteps({ ...progress, cards: [] }, schedule.flat());
  const readOn = ({ lesson }: OpenChapter): number =>
    schedule.findLastIndex((steps) => lessonsIn(steps).includes(lesson));
  let evenings = schedule;
  let coresOn = 0;
  for (const [place, chapter] of chapters.entries()) {
    if (lacksCore(chapter)) break;
    if (lacksCore(progress.chapters[place]!)) coresOn = Math.max(coresOn, readOn(chapter));
    const first = Math.max(coresOn, readOn(chapter) + 1);
    for (const step of restOf(chapter))
      evenings = withStep(evenings, step, task, 'forUrgentCards', (at) => at >= first) ?? evenings;
  }
  return evenings;
}

function withFirstAnswer(
  evenings: Schedule,
  question: PracticeQuestion,
  task: Task,
  share: 'forCards' | 'forAllCards',
): Schedule | undefined {
  const keys = evenings.map(keysReadIn);
  const needed = question.needs.map(({ id }) => keys.findIndex((read) => read.includes(id)));
  const first = needed.includes(-1) ? never : Math.max(0, ...needed);
  return withStep(evenings, firstAnswerOf(question), task, share, (at) => at >= first);
}

/** Only the last evening repeats yesterday's question. */
function withReturn(evenings: Schedule, question: PracticeQuestion, task: Task): Schedule | undefined {
  const { progress, hasEnd } = task;
  const { id, said } = question;
  if (evenings.flat().some((step) => isReturn(step) && asks(step, id))) return evenings;
  const on = said ? daysBetween(progress.today.date, said.on) : firstAnsweredOn(evenings, id);
  if (said ? said.isRepeated : on < 0) return evenings;
  const mayHave = (at: number): boolean => at >= on + (hasEnd && at === evenings.length - 1 ? 1 : daysUntilReturn);
  return withStep(evenings, rehearsalOf(question), task, 'forUrgentCards', mayHave);
}

/** Adds the rests and the returns. Drops answers that `mayGiveWay`, from the last, until the others all return. */
function settled(
  schedule: Schedule,
  questions: readonly PracticeQuestion[],
  mayGiveWay: readonly PracticeQuestion[],
  task: Task,
): Schedule {
  let evenings = withRests(schedule, task);
  const askedOnce = questions.filter((question) => {
    const more = withReturn(evenings, question, task);
    evenings = more ?? evenings;
    return !more;
  });
  const last = askedOnce.findLast((one) => mayGiveWay.includes(one) && firstAnsweredOn(evenings, one.id) >= 0);
  if (!last) return evenings;
  const without = schedule.map((steps) => steps.filter((step) => !asks(step, last.id)));
  return settled(without, questions, mayGiveWay, task);
}

/** The questions keep the course's order, so that tomorrow's plan gives the same ones their minutes. */
export function withLeftovers(schedule: Schedule, task: Task): Schedule {
  const { progress, hasEnd } = task;
  const questionsOf = (chapters: readonly OpenChapter[]): readonly PracticeQuestion[] =>
    chapters.flatMap(({ question }) => progress.questions.filter(({ id }) => id === question));
  const questions = questionsOf(progress.chapters);
  const sides = questionsOf(progress.chapters.filter((one) => hasEnd && isSideTopic(one, progress)));
  const isUnasked = ({ id, said }: PracticeQuestion): boolean => !said && firstAnsweredOn(evenings, id) < 0;
  let evenings = schedule;
  for (const question of questions)
    if (!sides.includes(question) && isUnasked(question))
      evenings = withFirstAnswer(evenings, question, task, 'forCards') ?? evenings;
  evenings = settled(evenings, questions, sides, task);
  for (const question of sides.filter(isUnasked)) {
    const asked = withFirstAnswer(evenings, question, task, 'forCards');
    evenings =
      (asked && withReturn(asked, question, task)) ??
      withFirstAnswer(evenings, question, task, 'forAllCards') ??
      evenings;
  }
  return evenings;
}

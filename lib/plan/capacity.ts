// How much of the path fits until the interview. Only the date and the length of an evening decide, never the deck. So
// extra study can only make room, and a missed evening can only cost some.
import { isOwnId } from '#lib/cards/card.ts';
import { secondsKnown, secondsNew } from '#lib/cards/schedule/effort.ts';
import { isNew } from '#lib/cards/schedule/queue.ts';
import { retrievability } from '#lib/cards/schedule/schedule.ts';
import { minutesOf } from './minutes.ts';
import { needsFirstAnswer } from './question-choice.ts';
import type { OpenLesson, Plan, PlanInput, PracticeQuestion } from './types.ts';

const dayMs = 86_400_000;

export type Pace = {
  readonly minutes: number;
  /** Minutes of each evening that are reserved for cards. */
  readonly forCards: number;
  /** Minutes for one answer: those of the longest, so that the order of questions does not matter. */
  readonly answer: number;
  readonly answersAnEvening: number;
};

/** A backlog leaves the rest of the evening to lessons and answers. */
const maxForBacklog = 0.6;

/** `dueMinutes` is given only without a date, where the path can wait for a backlog. */
export function paceOf(minutes: number, questions: readonly PracticeQuestion[], dueMinutes = 0): Pace {
  const forCards = Math.max(1, Math.round(minutes / 5), Math.round(Math.min(dueMinutes, minutes * maxForBacklog)));
  const answer = Math.max(0, ...questions.map((question) => question.minutes));
  const answersAnEvening = answer > 0 ? Math.floor((minutes - forCards) / answer) : 0;
  return { minutes, forCards, answer, answersAnEvening };
}

/**
 * Minutes for lessons and answers in this many evenings. On one evening, cards can make room for the end of a lesson.
 */
export function capacity(pace: Pace, evenings: number): number {
  return evenings <= 0 ? 0 : evenings * (pace.minutes - pace.forCards) + pace.forCards - 1;
}

export function lessonMinutes(lessons: readonly OpenLesson[]): number {
  return lessons.reduce((sum, { sections }) => sum + minutesOf(sections), 0);
}

/** The share of the time that answers get when there is too little for everything. */
const shareOfAnswers = 0.4;

type WhatFits = { readonly lessons: readonly OpenLesson[]; readonly questions: readonly PracticeQuestion[] };

/** How many questions can be answered for the first time, beside this many minutes of unread lessons. */
export function firstAnswers(pace: Pace, evenings: number, lessons: number, unsaid: number): number {
  if (pace.answer === 0) return 0;
  const all = capacity(pace, evenings);
  const time = Math.max(shareOfAnswers * all, all - lessons);
  return Math.max(0, Math.min(unsaid, Math.floor(time / pace.answer), pace.answersAnEvening * evenings));
}

/** An evening with less time has either a lesson or an answer. */
export const minReading = 6;

export const fitsBoth = ({ minutes, forCards, answer }: Pace): boolean => minutes - forCards - answer >= minReading;

/**
 * What can be read, and answered for the first time, in this many evenings. The topics that interviews ask least are
 * dropped first. A beginner reads on the first evening, and answers from the second on if there is no time for both.
 */
export function whatFits(pace: Pace, evenings: number, { lessons, questions }: PlanInput, untaught: boolean): WhatFits {
  const unsaid = questions.filter(needsFirstAnswer);
  if (evenings === Number.POSITIVE_INFINITY) return { lessons, questions: unsaid };
  const withAnswers = untaught && lessons.length > 0 && !fitsBoth(pace) ? evenings - 1 : evenings;
  const keptQuestions = unsaid.slice(0, firstAnswers(pace, withAnswers, lessonMinutes(lessons), unsaid.length));
  let room = capacity(pace, evenings) - keptQuestions.length * pace.answer + 1e-6;
  const firstOut = lessons.findIndex((lesson) => {
    room -= lessonMinutes([lesson]);
    return room < 0;
  });
  return { lessons: firstOut < 0 ? lessons : lessons.slice(0, firstOut), questions: keptQuestions };
}

export function leftOutOf(pace: Pace, evenings: number, input: PlanInput, kept: WhatFits): Plan['leftOut'] {
  const [lessons, questions] = [new Set(kept.lessons), new Set(kept.questions)];
  return {
    lessons: input.lessons.filter((lesson) => !lessons.has(lesson)).map(({ slug }) => slug),
    questions: input.questions
      .filter((question) => needsFirstAnswer(question) && !questions.has(question))
      .map(({ id }) => id),
    cards: Number.isFinite(evenings) ? cardsLeftOut(pace, evenings, input) : 0,
  };
}

/** Until the interview a new card is reviewed about four times, twice on its first evening. */
const secondsToLearn = (evenings: number) => secondsNew + Math.min(3, evenings) * secondsKnown;
/** Forecasts are not exact enough for a smaller share of all cards. */
const fewCards = 0.1;
/** A card that the learner will still know on the day needs no time. */
const knownEnough = 0.85;

/** Cards of unread lessons count too, so reading a lesson does not change the total. */
function cardsLeftOut(pace: Pace, evenings: number, { lessons, questions, cards: deck, now }: PlanInput): number {
  const cards = deck.filter(({ id }) => !isOwnId(id));
  const unsaid = questions.filter(needsFirstAnswer).length;
  const path = Math.min(capacity(pace, evenings), lessonMinutes(lessons) + unsaid * pace.answer);
  const inDeck = new Set(cards.map(({ id }) => id));
  const toCome = lessons.flatMap((lesson) => lesson.cards).filter((id) => !inDeck.has(id));
  const fresh = cards.filter(isNew).length + toCome.length;
  const onTheDay = now + evenings * dayMs;
  const fading = cards.filter((card) => !isNew(card) && retrievability(card.memory!, onTheDay) < knownEnough).length;
  const seconds = (evenings * pace.minutes - path) * 60;
  const each = secondsToLearn(evenings);
  const missing = fresh * each + fading * secondsKnown - seconds;
  const left = Math.min(fresh, Math.ceil(missing / each));
  return left > fewCards * (cards.length + toCome.length) ? left : 0;
}

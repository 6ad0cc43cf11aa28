// What each grade says about a card's return. It gives the grade to a copy of the session, and reads the result. It
// says “due”, since a full evening or a sibling can still make the card wait.
import { dateAt, daysBetween, type LocalDay } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import { dueAsMistake } from '../schedule/mistake.ts';
import { type Learner, maxEveningsForFaded } from '../schedule/review.ts';
import { durationText, type GradeNumber, type Weights } from '../schedule/schedule.ts';
import { cardsLeft, type SessionState, type StudyCard, startSession } from './session-state.ts';
import { step } from './session-step.ts';

export type Returns = { readonly missed: string; readonly knew: string };

function dueWords(date: string, today: string, interview: string | undefined): string {
  const isAhead = interview !== undefined && interview >= today;
  // The learner may end the plan then, and its cards with it.
  if (isAhead && date > interview) return 'due after the interview';
  const days = daysBetween(today, date);
  if (days === 1) return 'due tomorrow';
  // The last evenings of a plan also ask cards that are not due.
  const mayComeEarly = isAhead && daysBetween(date, interview) < maxEveningsForFaded;
  return `due ${mayComeEarly ? 'within' : 'in'} ${durationText(days * dayMs)}`;
}

/** For the card on the screen. `repeats` is for a card that is asked again today. */
export function returnsOf(
  state: SessionState,
  now: number,
  interview?: string,
  repeats = 'again in this round',
): Returns {
  const { shown, today } = state;
  function wordsFor(grade: GradeNumber): string {
    const after = step({ ...state, revealed: true }, { kind: 'grade', grade, id: '', now });
    const card = after.cards.find(({ id }) => id === shown)!;
    if (cardsLeft(after, now).includes(card)) return repeats;
    const { due } = dueAsMistake(card.memory, card.missedAt, today);
    return dueWords(dateAt(Math.max(due, today.end), today.zone), today.date, interview);
  }
  return { missed: wordsFor(1), knew: wordsFor(3) };
}

type Occasion = {
  readonly learner: Learner;
  readonly weights: Weights;
  readonly now: number;
  readonly today: LocalDay;
};

/** For a card that is graded outside a round. Null if it is set aside, since no grade brings it back. */
export function returnsInLesson(
  entry: StudyCard,
  { learner: { planned }, weights, now, today }: Occasion,
): Returns | null {
  if (entry.aside) return null;
  const plan = planned?.date === today.date && !planned.isStopped ? planned : null;
  const alone = { ...startSession([entry], now, today, {}, weights, plan), shown: entry.card.id };
  return returnsOf(alone, now, planned?.interview, 'due today');
}

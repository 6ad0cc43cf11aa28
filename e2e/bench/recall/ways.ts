// Ways to choose an evening's cards, to compare with the product's.
import { secondsKnown, secondsNew } from '#lib/cards/schedule/effort.ts';
import { isDue } from '#lib/cards/schedule/queue.ts';
import { graded, newMemory, retrievability } from '#lib/cards/schedule/schedule.ts';
import { type CardQuestion, chooseCards } from '#lib/plan/card-choice.ts';
import type { PlanCard } from '#lib/plan/types.ts';

export type Way = {
  readonly title: string;
  choose(question: CardQuestion & { readonly interview: number }): readonly string[];
};

const isNew = ({ memory }: PlanCard) => memory === null || memory.reps === 0;
const newCardsPerDay = 20;
const rightAtFirst = 0.75;

/** The due cards, weakest first, then new ones. */
const queue: Way = {
  title: 'queue, 20 new a day',
  choose({ cards, now, day }) {
    const due = cards
      .filter((card) => !isNew(card) && isDue(card.memory!, day))
      .sort((one, two) => retrievability(one.memory!, now) - retrievability(two.memory!, now));
    return [...due, ...cards.filter(isNew).slice(0, newCardsPerDay)].map(({ id }) => id);
  },
};

/** The cards for which a review tonight adds most to the recall expected on the morning of the interview. */
const gain: Way = {
  title: 'greedy gain',
  choose({ cards, now, interview, minutes }) {
    const gainOf = ({ id, memory: known }: PlanCard) => {
      const memory = known ?? newMemory(now);
      const right = memory.reps === 0 ? rightAtFirst : retrievability(memory, now);
      const after = (grade: 1 | 3) => retrievability(graded(id, memory, grade, now), interview);
      return right * after(3) + (1 - right) * after(1) - retrievability(memory, interview);
    };
    const best = cards
      .map((card) => ({ card, gain: gainOf(card) }))
      .filter((one) => one.gain > 0.0005)
      .sort((one, two) => two.gain - one.gain);
    let seconds = 0;
    const inTime = best.filter(({ card }) => {
      seconds += isNew(card) ? secondsNew + secondsKnown : secondsKnown;
      return seconds <= minutes * 60;
    });
    return inTime.map(({ card }) => card.id);
  },
};

const product: Way = { title: 'Fencepost', choose: (question) => chooseCards(question).cards };

export const ways: readonly Way[] = [queue, gain, product];

// A simulated learner: their clock, their luck, and a memory that the site cannot see.
import type { Card } from '#lib/cards/card.ts';
import { secondsToGrade } from '#lib/cards/schedule/effort.ts';
import { dayAt, type LocalDay } from '#lib/day.ts';
import { chance } from '#lib/seeded-random.ts';
import type { Receipt } from '#lib/sync/operation.ts';
import { readMistakes } from '../../request/reads.ts';
import { answered, chanceOf, rightAtFirst, shaken, type Trace } from './memory.fixture.ts';
import { get, type Operation, send } from './requests.fixture.ts';

export type Habits = {
  readonly seed?: number;
  readonly zone?: string;
  /** They know every card and answer. Otherwise they forget, and get one in four quizzes and picks wrong. */
  readonly isFlawless?: boolean;
  /** They type each point that they were taught. Otherwise they answer aloud, which the grader need not read. */
  readonly types?: boolean;
  /** In the answers to these questions, they always pick a flawed way for the first deciding point. */
  readonly flawed?: readonly string[];
  /** They never know these cards. */
  readonly missedCards?: readonly string[];
};

const wrongShare = 0.25;

export class Learner {
  readonly id: string;
  readonly habits: Habits;
  now: number;
  /** The seconds that they have spent on cards, and the card of each wrong answer outside a review. */
  cardSeconds = 0;
  readonly mistakes: string[] = [];
  readonly #traces = new Map<string, Trace>();
  readonly #draw: (below: number) => number;

  constructor(id: string, now: number, habits: Habits) {
    this.id = id;
    this.now = now;
    this.habits = habits;
    this.#draw = chance(habits.seed ?? 1);
  }

  get today(): LocalDay {
    return dayAt(this.now, this.habits.zone ?? 'UTC');
  }

  #succeeds(share: number): boolean {
    return this.habits.isFlawless || this.#draw(1000) < 1000 * share;
  }

  /** For a quiz question, a prediction or a pick. */
  isRight(): boolean {
    return this.#succeeds(1 - wrongShare);
  }

  /** Looks at a card, and returns their grade. */
  recall(card: Card): 1 | 3 {
    const trace = this.#traces.get(card.id);
    const isKnown = this.#succeeds(trace ? chanceOf(trace, this.now) : rightAtFirst);
    const grade = isKnown && !this.habits.missedCards?.includes(card.id) ? 3 : 1;
    const seconds = secondsToGrade(card, !trace);
    this.cardSeconds += seconds;
    this.now += 1000 * seconds;
    this.#traces.set(card.id, answered(trace, grade, this.now));
    return grade;
  }

  /** The chance of knowing a card now. One that they have never been asked counts as forgotten. */
  recallOf(id: string): number {
    const trace = this.#traces.get(id);
    return trace?.wasAsked ? chanceOf(trace, this.now) : 0;
  }

  /** Each wrong answer outside a review is a lapse of the card that the site has chosen for it. */
  async noteMistakes(): Promise<void> {
    for (const [id, at] of await get(this.now, () => readMistakes(this.id, this.today))) {
      const trace = this.#traces.get(id);
      if (at <= (trace?.at ?? 0)) continue;
      this.#traces.set(id, shaken(trace, at));
      this.mistakes.push(id);
    }
  }

  async send(operation: Operation): Promise<Receipt> {
    const receipt = await send(this.now, this.id, operation);
    this.now += 1000;
    return receipt;
  }
}

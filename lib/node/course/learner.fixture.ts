// A simulated learner who follows the real plan. They forget as FSRS predicts with its default weights, grade each
// card once in an evening, in its lesson or in the review, and get a card for each point that an answer misses.

import { secondsKnown, secondsNew } from '#lib/cards/schedule/effort.ts';
import { graded, type Memory, newMemory, retrievability } from '#lib/cards/schedule/schedule.ts';
import { addDays, dayAt } from '#lib/day.ts';
import { planFor } from '#lib/plan/planner/plan.ts';
import {
  cardsReadIn,
  keysReadIn,
  type LastAnswer,
  type Plan,
  type PlanSettings,
  type Progress,
  type Step,
} from '#lib/plan/types.ts';
import { chance as draws } from '#lib/seeded-random.ts';
import { openPath } from './open-path.ts';

export type Life = Omit<PlanSettings, 'interview'> & {
  readonly days: number;
  /** Counted from 0. */
  readonly missed?: readonly number[];
  readonly seed?: number;
  /** Days after 1 January 2026. */
  readonly start?: number;
};

export type LivedEvening = {
  readonly at: number;
  readonly progress: Progress;
  readonly plan: Plan;
  /** The time that its cards really took. */
  readonly cardMinutes: number;
};

export type Lived = {
  readonly evenings: readonly LivedEvening[];
  readonly morning: Plan;
  /** The chance of knowing a card at nine on the day, before the morning's cards. */
  recallOf(id: string): number;
};

const hourMs = 3_600_000;
const puzzles = Array.from({ length: 20 }, (_, at) => `puzzle-${at}`);

/** The share of new cards that learners know at first sight. */
const rightAtFirst = 0.75;

/** Grades each card once, and returns the seconds that it takes. */
function study(deck: Map<string, Memory>, ids: readonly string[], start: number, chance: () => number): number {
  return ids.reduce((seconds, id) => {
    const now = start + seconds * 1000;
    const memory = deck.get(id) ?? newMemory(now);
    const isNew = memory.reps === 0;
    const isRight = chance() < (isNew ? rightAtFirst : retrievability(memory, now));
    deck.set(id, graded(id, memory, isRight ? 3 : 1, now));
    return seconds + (isNew ? secondsNew : secondsKnown);
  }, 0);
}

export function live({ days, minutes, level, missed = [], seed = 1, start = 0 }: Life): Lived {
  const draw = draws(seed);
  const chance = (): number => draw(1000) / 1000;
  const firstEvening = Date.UTC(2026, 0, 1 + start, 20);
  const startedOn = dayAt(firstEvening, 'UTC').date;
  const settings = { interview: addDays(startedOn, days), minutes, level };
  const deck = new Map<string, Memory>();
  const taught = new Set<string>();
  const said = new Map<string, LastAnswer>();
  const played = new Set<'puzzle' | 'wizard'>();
  const exercised = new Set<string>();
  let lastMock: string | null = null;

  function progressAt(now: number): Progress {
    const begun = new Set([...deck].flatMap(([id, { reps }]) => (reps > 0 ? id : [])));
    return {
      ...openPath({ taught, begun, said, played, exercised }),
      kept: [],
      hadSheet: false,
      now,
      today: dayAt(now, 'UTC'),
      startedOn,
      puzzles,
      lastMock,
      hasRead: taught.size > 0,
      begunToday: 0,
      cards: [...deck].map(([id, memory]) => ({ id, memory, depth: 'mid' })),
    };
  }

  function work(step: Step, now: number, progress: Progress): number {
    if (step.kind === 'cards') return study(deck, step.cards, now, chance);
    for (const key of keysReadIn([step])) taught.add(key);
    study(deck, cardsReadIn(progress, [step]), now, chance);
    if (step.kind === 'puzzle' || step.kind === 'wizard') played.add(step.kind);
    if (step.kind === 'exercise') exercised.add(step.exercise);
    if (step.kind === 'mock') lastMock = progress.today.date;
    if (step.kind === 'answer') {
      const points = Math.floor(chance() * 4);
      const isRepeated = said.has(step.question);
      said.set(step.question, {
        on: progress.today.date,
        share: 1 - points / 5,
        isRepeated,
        isReady: isRepeated && points === 0,
      });
      for (let point = 0; point < points; point += 1) {
        const id = `practice-${step.question}-${point}`;
        if (!deck.has(id)) deck.set(id, newMemory(now));
      }
    }
    return 0;
  }

  const evenings = Array.from({ length: days }, (_, at) => at)
    .filter((at) => !missed.includes(at))
    .map((at): LivedEvening => {
      const progress = progressAt(firstEvening + at * 24 * hourMs);
      const plan = planFor(progress, settings);
      const seconds = plan.tonight.reduce((sum, step) => sum + work(step, progress.now + sum * 1000, progress), 0);
      return { at, progress, plan, cardMinutes: seconds / 60 };
    });
  const nine = firstEvening + (days * 24 - 11) * hourMs;
  const recallOf = (id: string): number => (deck.get(id)?.reps ? retrievability(deck.get(id)!, nine) : 0);
  return { evenings, morning: planFor(progressAt(nine), settings), recallOf };
}

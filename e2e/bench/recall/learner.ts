// A simulated learner. They forget as FSRS predicts with its default weights, miss some evenings, and study the chosen
// cards in the same session as in the product, learning steps included, until the evening's minutes are over.
import { secondsKnown, secondsNew } from '#lib/cards/schedule/effort.ts';
import { type QueuedCard, remaining } from '#lib/cards/schedule/queue.ts';
import { graded, newMemory, retrievability } from '#lib/cards/schedule/schedule.ts';
import { addDays, dayAt, daysBetween } from '#lib/day.ts';
import type { PlanCard } from '#lib/plan/types.ts';
import type { Way } from './ways.ts';

export type Task = { readonly days: number; readonly cards: number; readonly minutes: number };
export type Result = { readonly recall: number; readonly minutes: number };

const hourMs = 3_600_000;
const firstEvening = Date.UTC(2026, 0, 1, 20);
const missed = 0.15;
const rightAtFirst = 0.75;
/** Chooses more cards than are expected to fit, so that an evening with few mistakes is used to its end. */
const surplus = 1.1;

/** The same seed gives the same evenings and answers. */
function random(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4294967296;
  };
}

export function learn(way: Way, { days, cards, minutes }: Task, seed: number): Result {
  const chance = random(seed);
  const answers = random(seed + 1000);
  const deck = new Map<string, PlanCard>();
  for (let index = 0; index < cards; index += 1) deck.set(`card-${index}`, { id: `card-${index}`, memory: null });
  const first = dayAt(firstEvening, 'UTC');
  const interviewDate = addDays(first.date, days);
  const interview = firstEvening + days * 24 * hourMs - 11 * hourMs;
  let seconds = 0;
  for (let evening = 0; evening < days; evening += 1) {
    if (chance() < missed) continue;
    const now = firstEvening + evening * 24 * hourMs;
    const day = dayAt(now, 'UTC');
    if (daysBetween(day.date, interviewDate) !== days - evening) throw new Error('days are counted wrongly');
    const time = { minutes: minutes * surplus, laterMinutes: minutes };
    const chosen = way.choose({ cards: [...deck.values()], now, interview, day, ...time });
    seconds += study(deck, chosen, now, minutes * 60, answers);
  }
  const known = [...deck.values()].reduce(
    (sum, { memory }) => sum + (memory ? retrievability(memory, interview) : 0),
    0,
  );
  return { recall: known / cards, minutes: seconds / 60 };
}

/**
 * Runs one session and returns the seconds that it took. It begins no card that it could not show again tonight, as the
 * learning steps ask for. So each way finishes what it begins, within the same minutes.
 */
function study(
  deck: Map<string, PlanCard>,
  ids: readonly string[],
  start: number,
  limit: number,
  answer: () => number,
) {
  let session = ids.map((id): QueuedCard => {
    const memory = deck.get(id)?.memory ?? newMemory(start);
    return { id, memory, version: 0, ahead: true };
  });
  const today = dayAt(start, 'UTC');
  let seconds = 0;
  while (seconds < limit) {
    const now = start + seconds * 1000;
    const begun = session.filter(({ version }) => version > 0);
    const waiting = remaining(begun, now, today).length * secondsKnown;
    const fits = ({ memory, version }: QueuedCard) =>
      version > 0 || seconds + waiting + (memory.reps === 0 ? secondsNew + secondsKnown : secondsKnown) <= limit;
    const next = remaining(session, now, today).find(fits);
    if (!next) break;
    const isNew = next.memory.reps === 0;
    const right = answer() < (isNew ? rightAtFirst : retrievability(next.memory, now));
    seconds += isNew ? secondsNew : secondsKnown;
    const memory = graded(next.id, next.memory, right ? 3 : 1, now);
    deck.set(next.id, { id: next.id, memory });
    session = session.map((card) => (card.id === next.id ? { id: card.id, memory, version: card.version + 1 } : card));
  }
  return seconds;
}

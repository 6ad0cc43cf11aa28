// Adds events to the logs of cards and stores their folds.
import 'server-only';
import { type CardEvent, fold, queuePlaceOf } from '#lib/cards/schedule/fold.ts';
import type { Memory, Weights } from '#lib/cards/schedule/schedule.ts';
import { givingWay } from '#lib/node/give-way.ts';
import { type CardStates, listCardRanges, type StoredState, saveStates } from '#lib/node/store/card-states.ts';
import type { Transaction } from '#lib/node/store/database.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import { addEvents, findLogsIn, type LogChange } from '#lib/node/store/review-log.ts';

/** With a `memory`, the log is not folded. */
export type NewEvents = LogChange & { readonly memory?: Memory | null };

const stateOf = (memory: Memory | null, events: readonly CardEvent[]): StoredState | null =>
  memory && { version: events.length, memory, ...queuePlaceOf(events) };

/** Null if there is no event. */
export const foldState = (cardId: string, events: readonly CardEvent[], weights: Weights): StoredState | null =>
  stateOf(fold(cardId, events, weights), events);

/** Returns the new states. */
export async function storeEvents(tx: Transaction, changes: readonly NewEvents[]): Promise<CardStates> {
  const weights = await findWeights(tx);
  const states = new Map<string, StoredState>();
  for (const { cardId, log, added, memory } of changes) {
    const events = [...log, ...added];
    const state = stateOf(memory ?? fold(cardId, events, weights), events);
    if (state) states.set(cardId, state);
  }
  await addEvents(tx, changes);
  await saveStates(tx, states);
  return states;
}

/** All logs of a learner. They are read in parts, so that other requests get their turn in between. */
export async function* eachLog(userId: string): AsyncGenerator<[cardId: string, log: readonly CardEvent[]]> {
  for await (const range of givingWay(await listCardRanges(userId, 1000))) yield* await findLogsIn(userId, range);
}

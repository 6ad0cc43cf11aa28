// Adds events to the logs of cards and stores their folds.
import 'server-only';
import { type CardEvent, fold, queuePlaceOf } from '#lib/cards/schedule/fold.ts';
import type { Weights } from '#lib/cards/schedule/schedule.ts';
import { givingWay } from '#lib/node/give-way.ts';
import { type CardStates, listCardRanges, type StoredState, saveStates } from '#lib/node/store/card-states.ts';
import type { Transaction } from '#lib/node/store/database.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import { addEvents, findLogsIn } from '#lib/node/store/review-log.ts';

export type LogChange = {
  readonly cardId: string;
  /** What is stored already. */
  readonly log: readonly CardEvent[];
  readonly added: readonly CardEvent[];
};

/** Null if no event counts. */
export function foldState(cardId: string, events: readonly CardEvent[], weights: Weights): StoredState | null {
  const memory = fold(cardId, events, weights);
  return memory && { version: events.length, memory, ...queuePlaceOf(events) };
}

/** Returns the new states. */
export async function storeEvents(tx: Transaction, changes: readonly LogChange[]): Promise<CardStates> {
  const weights = await findWeights(tx);
  const states = new Map<string, StoredState>();
  for (const { cardId, log, added } of changes) {
    const state = foldState(cardId, [...log, ...added], weights);
    if (state) states.set(cardId, state);
  }
  const stored = changes.filter(({ cardId }) => states.has(cardId));
  await addEvents(
    tx,
    stored.map(({ cardId, log, added }) => ({ cardId, length: log.length, added })),
  );
  await saveStates(tx, states);
  return states;
}

/** All logs of a learner. They are read in parts, so that other requests get their turn in between. */
export async function* eachLog(userId: string): AsyncGenerator<[cardId: string, log: readonly CardEvent[]]> {
  for await (const range of givingWay(await listCardRanges(userId, 1000))) yield* await findLogsIn(userId, range);
}

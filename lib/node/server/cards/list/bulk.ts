// Pauses, resumes or deletes all own cards of a choice. Each batch is a transaction of its own, so other learners get
// their turn, and pressing again completes work that was stopped.
import 'server-only';
import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import type { CardChoice } from '#lib/cards/deck/choice.ts';
import type { CardGroup } from '#lib/cards/deck/tally.ts';
import { untouchedMemory } from '#lib/cards/schedule/schedule.ts';
import type { Day } from '#lib/day.ts';
import { findStates } from '#lib/node/store/card-states.ts';
import { type Transaction, transact } from '#lib/node/store/database.ts';
import { filterOwnIds } from '#lib/node/store/own-cards.ts';
import { findLogs } from '#lib/node/store/review-log.ts';
import { deleteOwnCards } from '../card-deletion.ts';
import { type NewEvents, storeEvents } from '../card-log.ts';
import { findCards, listBetween, partsWith } from './found.ts';

/** In rows of the log. A card counts as several, and so does a long text. */
const batchSize = 2000;
const sizeOfCard = 10;

async function batchesOf(
  userId: string,
  choice: CardChoice,
  today: Day,
  isWanted: (group: CardGroup) => boolean,
): Promise<readonly (readonly string[])[]> {
  const { view, own } = await findCards(userId, choice, today);
  const batches: string[][] = [];
  let size = batchSize;
  for (const [id, version, , bytes] of await listBetween(view, partsWith(own, isWanted), 'oldest')) {
    if (size >= batchSize) {
      batches.push([]);
      size = 0;
    }
    batches.at(-1)!.push(id);
    size += sizeOfCard + version + bytes / 1000;
  }
  return batches;
}

export type PauseKind = 'pause' | 'resume';

/** Returns how many cards have changed. These events leave the memory as it is, so no log is folded. */
async function addToEach(tx: Transaction, listed: readonly string[], kind: PauseKind, now: number): Promise<number> {
  const ids = await filterOwnIds(tx, listed);
  const logs = await findLogs(tx, ids);
  const before = await findStates(tx, ids);
  const changes: NewEvents[] = [];
  // Ids with one beginning stay together in the index.
  const prefix = randomUUID();
  for (const cardId of ids) {
    const log = logs.get(cardId) ?? [];
    const state = before.get(cardId);
    if (Boolean(state?.paused) === (kind === 'pause')) continue;
    // After all other events, even if the clock of another process is ahead.
    const at = log.reduce((newest, event) => Math.max(newest, event.at), now);
    const event = { id: `${prefix}-${changes.length}`, kind, at, seen: log.length };
    changes.push({ cardId, log, added: [event], memory: state?.memory ?? untouchedMemory });
  }
  await storeEvents(tx, changes);
  return changes.length;
}

export function setPaused(userId: string, ids: readonly string[], kind: PauseKind, now: number): Promise<number> {
  return transact(userId, (tx) => addToEach(tx, ids, kind, now));
}

/** Returns how many cards have changed. */
export async function setAllPaused(
  userId: string,
  choice: CardChoice,
  kind: PauseKind,
  today: Day,
  now: number,
): Promise<number> {
  const wouldChange = ({ standing }: CardGroup): boolean => (standing === 'paused') === (kind === 'resume');
  let changed = 0;
  for (const ids of await batchesOf(userId, choice, today, wouldChange)) {
    changed += await setPaused(userId, ids, kind, now);
    await setImmediate();
  }
  return changed;
}

/** False if the cards are no longer as many as the learner confirmed. None is left if the request is repeated. */
export async function deleteAll(userId: string, choice: CardChoice, confirmed: number, today: Day): Promise<boolean> {
  const batches = await batchesOf(userId, choice, today, () => true);
  if (batches.length > 0 && batches.flat().length !== confirmed) return false;
  await deleteOwnCards(userId, batches);
  return true;
}

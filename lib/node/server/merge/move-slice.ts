// Moves one slice of a guest's rows to an account, and merges it with what is there.
import 'server-only';
import { isDeepStrictEqual } from 'node:util';
import { isOwnId } from '#lib/cards/card.ts';
import { type RowTable, rowTables } from '#lib/node/data-file/parts.ts';
import { deleteStates, findStates } from '#lib/node/store/card-states.ts';
import type { Transaction } from '#lib/node/store/database.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import { deleteMedia, findMediaSizes } from '#lib/node/store/media.ts';
import { filterOwnIds } from '#lib/node/store/own-cards.ts';
import { deleteLogs, findLogs } from '#lib/node/store/review-log.ts';
import { countRows, deleteRows, findSomeRows, moveRows } from '#lib/node/store/whole-user/rows.ts';
import { mergeLogs } from './merge-cards.ts';
import { mergeRows } from './merge-rows.ts';
import { moveTexts } from './move-texts.ts';
import { firstUpTo, mediaSlice } from './slices.ts';
import { mergeUnreported } from './unreported.ts';

const rowsPerSlice = 50;
const eventsPerSlice = { moved: 750, folded: 250 };

/** False if nothing was left to move. */
type Move = (guest: Transaction, account: Transaction) => Promise<boolean>;

const moveMedia: Move = async (guest, account) => {
  const names = mediaSlice(await findMediaSizes(guest));
  if (names.length === 0) return false;
  const known = await findMediaSizes(account);
  await deleteMedia(
    guest,
    names.filter((name) => known.has(name)),
  );
  await moveRows(guest, account, 'Media', ['name', names]);
  return true;
};

/** The rows of a card that only the guest has studied need no merging, and just change their user. */
const moveLogs: Move = async (guest, account) => {
  const some = await findSomeRows(guest, 'CardState', rowsPerSlice);
  if (some.length === 0) return false;
  const ids = some.map(({ cardId }) => cardId);
  const known = await findStates(account, ids);
  const own = await filterOwnIds(account, ids);
  const weights = await findWeights(guest);
  const hasSameWeights = isDeepStrictEqual(weights, await findWeights(account));
  const unshared = some.filter(
    ({ cardId: id }) => hasSameWeights && !known.has(id) && (!isOwnId(id) || own.includes(id)),
  );
  if (unshared.length > 0) {
    const moved = firstUpTo(unshared, eventsPerSlice.moved, ({ version }) => version).map(({ cardId }) => cardId);
    for (const table of ['ReviewLog', 'CardState'] as const) await moveRows(guest, account, table, ['cardId', moved]);
    return true;
  }
  const sizeOf = ({ cardId, version }: (typeof some)[number]): number => version + (known.get(cardId)?.version ?? 0);
  const folded = firstUpTo(some, eventsPerSlice.folded, sizeOf).map(({ cardId }) => cardId);
  const logs = [...(await findLogs(guest, folded))].map(([cardId, events]) => ({ cardId, events, memory: null }));
  await deleteLogs(guest, folded);
  await deleteStates(guest, folded);
  await mergeUnreported(account, (merge) => mergeLogs(account, logs, merge));
  return true;
};

const moveTable =
  (table: RowTable): Move =>
  async (guest, account) => {
    const rows = await findSomeRows(guest, table, rowsPerSlice);
    if (rows.length === 0) return false;
    await deleteRows(guest, table, rows);
    // A guest's plan is often newer, but only because a new device asks for one before the learner signs in.
    if (table !== 'Plan' || (await countRows(account, table)) === 0) {
      await mergeUnreported(account, (merge) => mergeRows(account, table, rows, merge));
    }
    return true;
  };

const moves: readonly Move[] = [moveTexts, moveLogs, moveMedia, ...rowTables.map(moveTable)];

/** False if nothing was left to move. */
export async function moveSlice(guest: Transaction, account: Transaction): Promise<boolean> {
  for (const move of moves) if (await move(guest, account)) return true;
  return false;
}

// The table Draft. Each pause in typing saves a row, so its queries are raw.
import { draftIdOf, type NamedDraft } from '#lib/sync/draft.ts';
import { connect, type Owner, type Transaction } from './database.ts';
import type { Draft } from './generated/client.ts';
import { idList, inMs, insertRows, type SqlRow, storedTime } from './sql.ts';

async function selectDrafts(owner: Owner, where: string, values: object): Promise<readonly NamedDraft[]> {
  const { query, userId } = await connect(owner);
  const sql = `SELECT name, writer, ${inMs('at')}, value FROM Draft WHERE userId = :userId AND ${where} ORDER BY id`;
  const rows = await query<[string, string, number, string | null]>(sql, { userId, ...values });
  return rows.map(([name, writer, at, value]) => ({ name, writer, at, value }));
}

/** Those whose names start with `prefix`, tombstones included. */
export const listDrafts = (owner: Owner, prefix = ''): Promise<readonly NamedDraft[]> =>
  selectDrafts(owner, 'id >= :prefix AND id < :beyond', { prefix, beyond: `${prefix}\u{10FFFF}` });

export const findDrafts = (owner: Owner, ids: readonly string[]): Promise<readonly NamedDraft[]> =>
  selectDrafts(owner, `id IN ${idList}`, { ids });

/** When each draft was last written, by name and the latest first. The texts can be large, so they are not read. */
export async function findDraftTimes(owner: Owner): Promise<ReadonlyMap<string, number>> {
  const { query, userId } = await connect(owner);
  const sql = `SELECT name, ${inMs('at')} FROM Draft WHERE userId = :userId AND value IS NOT NULL ORDER BY at`;
  const latest = new Map(await query<[string, number]>(sql, { userId }));
  return new Map([...latest].sort(([, one], [, two]) => two - one));
}

export type DraftUsage = { readonly count: number; readonly characters: number; readonly tombstones: number };

export async function findDraftUsage(owner: Owner): Promise<DraftUsage> {
  const { query, userId } = await connect(owner);
  const sql = 'SELECT count(*), count(value), coalesce(sum(length(value)), 0) FROM Draft WHERE userId = :userId';
  const [all, count, characters] = (await query<[number, number, number]>(sql, { userId }))[0]!;
  return { count, characters, tombstones: all - count };
}

/** Replaces the rows that have the same ids. */
export function saveDrafts(tx: Transaction, drafts: readonly NamedDraft[]): Promise<void> {
  const rows = drafts.map(
    ({ name, writer, at, value }): SqlRow<Draft> => ({
      userId: tx.userId,
      id: draftIdOf({ name, writer }),
      name,
      writer,
      at: storedTime(at),
      value,
    }),
  );
  return insertRows(tx, 'Draft', rows, ['userId', 'id']);
}

export async function deleteOldestTombstones({ query, userId }: Transaction, excess: number): Promise<void> {
  const oldest = 'SELECT id FROM Draft WHERE userId = :userId AND value IS NULL ORDER BY at LIMIT :excess';
  await query(`DELETE FROM Draft WHERE userId = :userId AND id IN (${oldest})`, { userId, excess });
}

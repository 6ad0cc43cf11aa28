// A table of locks in PostgreSQL: a row has an owner, an expiry and a token. To the database these are plain columns,
// so a row outlives its owner's connection, and nothing happens when it expires. Each statement is a transaction of its
// own and never waits. e2e/conformance/postgres/lease-row.test.ts has the SQL and compares it with a real server.
import { deadline, FOREVER, instantOf, isDeadline, later } from '../model/time.ts';
import type { Command, Deadline, Fence, Instant, Json, Ms, NodeId, Phrase } from '../types/index.ts';
import { type LeaseStatement, POSTGRES } from './postgres-statements.ts';
import { type ByKey, withRow } from './table.ts';

/**
 * `client` is only for events. By the clients' clocks, `expiresAt` is no `Deadline`: it is compared with a time that a
 * client sent a while ago, so it matters how long ago it passed.
 */
type Holder = { readonly owner: string; readonly client: NodeId; readonly expiresAt: Deadline | Instant };
type LeaseRow = { readonly token: Fence; readonly holder: Holder | null };
export type Leases = ByKey<LeaseRow>;

type Change = { readonly leases: Leases; readonly notes: readonly Command[] };
type Executed = Change & { readonly rows: number; readonly value: Json; readonly said: Phrase };

const FREE: LeaseRow = { token: 0, holder: null };

/** `wall` is the database's `now()`. */
export function executeOnLeases(leases: Leases, client: NodeId, statement: LeaseStatement, wall: Instant): Executed {
  const { key } = statement;
  const row = leases[key] ?? FREE;
  const { token, holder } = row;
  const unchanged: Executed = { leases, notes: [], rows: 0, value: null, said: 'UPDATE 0' };
  const updated = (after: LeaseRow, notes: readonly Command[]): Executed => {
    return { leases: withRow(leases, key, after), notes, rows: 1, value: null, said: 'UPDATE 1' };
  };
  switch (statement.run) {
    case 'take lease': {
      if (holder !== null && endOf(holder).$at > (statement.now ?? wall).$at) return unchanged;
      const taken = {
        token: token + 1,
        holder: { owner: statement.owner, client, expiresAt: expiryOf(statement, wall) },
      };
      const notes = [...freed(key, row, null), ...granted(key, taken)];
      return {
        ...updated(taken, notes),
        value: taken.token,
        said: (wording) => `UPDATE 1 token ${wording.token(taken.token)}`,
      };
    }
    case 'renew lease': {
      // An expired lease can be renewed as long as no other client has taken the row.
      if (holder?.owner !== statement.owner) return unchanged;
      const renewed = { token, holder: { ...holder, expiresAt: expiryOf(statement, wall) } };
      return updated(renewed, granted(key, renewed));
    }
    case 'clear lease':
      if (statement.owner !== null && holder?.owner !== statement.owner) return unchanged;
      return updated({ token, holder: null }, freed(key, row, client));
    case 'read lease': {
      const owner = holder?.owner ?? null;
      return { ...unchanged, rows: 1, value: { owner, token }, said: `owner ${owner ?? 'NULL'}` };
    }
  }
}

/** An operator clears every row, as with Liquibase's `release-locks`. */
export function clearLeases(before: Leases): Change {
  const held = Object.entries(before).filter(([, { holder }]) => holder !== null);
  return {
    leases: held.reduce((leases, [key, { token }]) => withRow(leases, key, { token, holder: null }), before),
    notes: held.flatMap(([key, row]) => freed(key, row, null)),
  };
}

/** Reports the rows without expiry that a restarted server finds on its disk. They may have no holder any more. */
export function inheritedLeases(leases: Leases): readonly Command[] {
  const endless = Object.entries(leases).filter(([, { holder }]) => holder !== null && endOf(holder).$at >= FOREVER);
  return endless.flatMap(([key, row]) => granted(key, row));
}

function expiryOf(
  { now, ttl }: { readonly now: Instant | null; readonly ttl: Ms },
  wall: Instant,
): Holder['expiresAt'] {
  return now === null ? deadline(later(wall, ttl)) : later(now, ttl);
}

function endOf({ expiresAt }: Holder): Instant {
  return isDeadline(expiresAt) ? instantOf(expiresAt) : expiresAt;
}

function granted(key: string, { token: fence, holder }: LeaseRow): readonly Command[] {
  if (holder === null) return [];
  const who = holder.client;
  const until = endOf(holder);
  return [{ do: 'note', event: { kind: 'granted', server: POSTGRES, key, who, fence, until } }];
}

function freed(key: string, { token: fence, holder }: LeaseRow, by: NodeId | null): readonly Command[] {
  if (holder === null) return [];
  const { client: whose } = holder;
  const rightful = by === null || by === whose;
  return [{ do: 'note', event: { kind: 'freed', server: POSTGRES, key, whose, fence, by, rightful } }];
}

// The messages between Spanner and its clients. The client names its transaction; in reality Spanner returns an id with
// the first answer. A statement and its commit are one message here, since nothing is decided between the two. Left
// out: sessions, the front ends between client and leader, and read-only transactions.
import type { Ask } from '../client/conversation.ts';
import { counted } from '../model/words.ts';
import type { Fence, Json, Ms, NodeId, Wording } from '../types/index.ts';

/** A statement that runs when its transaction commits. */
export type SpannerStatement =
  | { readonly run: 'update n'; readonly to: number; readonly where: number | null }
  /** The row of a lease: `owner = me, until = now + ttl, fence = fence + 1 WHERE owner IS NULL OR until <= now`. */
  | { readonly run: 'take'; readonly owner: string; readonly ttl: Ms }
  | { readonly run: 'renew'; readonly owner: string; readonly ttl: Ms }
  | { readonly run: 'give back'; readonly owner: string };

export type SpannerRequest = { readonly tag: string | null; readonly id: string; readonly key: string } & (
  | { readonly rpc: 'begin' }
  /** SELECT … FOR UPDATE. With `begins`, it also begins the transaction. */
  | { readonly rpc: 'lock'; readonly begins: boolean }
  | { readonly rpc: 'read' }
  /** SELECT 1, which keeps the transaction from being idle. */
  | { readonly rpc: 'ping' }
  | { readonly rpc: 'commit'; readonly statement: SpannerStatement | null }
  /** A transaction of one statement. */
  | { readonly rpc: 'run'; readonly statement: SpannerStatement }
  | { readonly rpc: 'rollback' }
);

/** `rows` is the row count, `value` the number or the fencing token of the lease, `owner` the owner of the lease. */
export type SpannerReply = {
  readonly tag: string | null;
  readonly aborted: boolean;
  readonly rows: number;
  readonly value: number | Fence;
  readonly owner: string | null;
};

type Body = { readonly id: string; readonly key: string; readonly [field: string]: Json };

export function ask(to: NodeId, request: Body & { readonly rpc: SpannerRequest['rpc'] }): Ask {
  return { to, name: (wording) => nameOf(request as never, wording), body: request };
}

function nameOf(request: SpannerRequest, wording: Wording): string {
  switch (request.rpc) {
    case 'begin':
      return 'BeginTransaction';
    case 'lock':
      return `${request.begins ? 'begin; ' : ''}SELECT n FROM t FOR UPDATE`;
    case 'read':
      return 'SELECT n FROM t';
    case 'ping':
      return 'SELECT 1';
    case 'commit':
      return request.statement === null ? 'Commit' : `Commit ${sqlOf(request.statement, wording)}`;
    case 'run':
      return `${sqlOf(request.statement, wording)}; Commit`;
    case 'rollback':
      return 'Rollback';
  }
}

function sqlOf(statement: SpannerStatement, wording: Wording): string {
  switch (statement.run) {
    case 'update n':
      return `n = ${counted(statement.to, wording)}${statement.where === null ? '' : ` WHERE n = ${counted(statement.where, wording)}`}`;
    case 'take':
      return `lease.owner = ${statement.owner}, fence + 1 WHERE free or over`;
    case 'renew':
      return `lease.until = now + ${statement.ttl} WHERE owner = ${statement.owner}`;
    case 'give back':
      return `lease.owner = NULL WHERE owner = ${statement.owner}`;
  }
}

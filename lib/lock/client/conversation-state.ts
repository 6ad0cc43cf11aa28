// The state of a lock client (conversation.ts): the operation under way, the renewals and the recipe's own state.
import type { DataOp, Deadline, Instant, Json, LockOp, LockResult, Ms, NodeId } from '../types/index.ts';

export type Call = {
  readonly op: LockOp | DataOp;
  readonly tag: string;
  readonly sentAt: Instant;
  readonly patientUntil: Deadline;
  readonly inDoubt: boolean;
  /** Set while a release cleans up after an acquisition that has failed with this result. */
  readonly failed?: LockResult;
};
/** The state of the recipe. The conversation only stores it and hands it back. */
export type Own = NonNullable<Json>;
export type ClientState = {
  readonly own: Own | null;
  readonly unique: string;
  readonly call: Call | null;
  /**
   * How many requests had no answer when the client stopped waiting for one. Only these can be answered too late, so
   * only they need a new tag. Counting every request would give equal worlds different states.
   */
  readonly late: number;
  readonly ttl: Ms;
  /** The period of the renewals; null if there are none. */
  readonly renewing: Ms | null;
  /** The last renewal and the servers that have not answered it. Answers to older renewals are ignored. */
  readonly renewal: { readonly tag: string; readonly sentAt: Instant; readonly from: readonly NodeId[] } | null;
  /** A request of this session got no answer, so the server may have a lock that the client does not know of. */
  readonly unsure?: true;
};

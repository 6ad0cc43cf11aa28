// The account of a run: what happened on which lane, and when. It has no words and no places, so every picture can
// start from it. A picture picks its marks, words them, and lays them on its axis.
import type {
  Access,
  Chronicle,
  DelayOf,
  Fence,
  Lease,
  Ms,
  NodeId,
  OpOutcome,
  System,
  Trace,
} from '#lib/lock/index.ts';
import type { Moment } from '../run.ts';
import type { StoryArrow } from '../story.ts';

export type Hold = Lease & { readonly lane: string; readonly start: Moment; readonly end: Moment };

export type AccountRun = {
  readonly trace: Trace;
  readonly events: Chronicle;
  /** Those that have a lane. */
  readonly clients: readonly NodeId[];
  readonly holds: readonly Hold[];
  serverLane(server: NodeId): string;
  /** The moments at which a client asked whether it still had the lock, and it had. */
  readonly checks?: readonly { readonly who: NodeId; readonly at: Moment }[];
  /** On a true axis: the messages that take long enough to see, and the replicas that they go to. */
  readonly delayOf?: DelayOf;
  readonly failover?: System['failover'];
};

export type MarkPlace = { readonly lane: string; readonly at: Moment };

type BarMark = { readonly to: Moment } & (
  | { readonly kind: 'held'; readonly hold: Hold }
  /** `key` is set if there are several locks. `isBlocked`: another client is in its way. */
  | { readonly kind: 'waiting'; readonly key: string | null; readonly isBlocked: boolean; readonly givesUp: boolean }
  | { readonly kind: 'believed'; readonly fence: Fence }
  | { readonly kind: 'frozen' | 'busy' | 'late clock'; readonly lasts: Ms }
  | { readonly kind: 'working'; readonly isFirst: boolean }
  | { readonly kind: 'down' | 'cut off' | 'both' | 'no copy' | 'copy' }
);

type ArrowMark = { readonly from: MarkPlace; readonly arrow: StoryArrow['kind']; readonly lostAt?: Ms | undefined } & (
  | { readonly kind: 'access'; readonly access: Access }
  /** The same request as an accepted write, which the store recognises and does not apply again. */
  | { readonly kind: 'repeat'; readonly isRetry: boolean }
  /** It meets another client's hold. */
  | { readonly kind: 'release'; readonly hold: Hold; readonly isAgain: boolean }
  /** What a learner's code does to the lock besides taking and releasing it. */
  | { readonly kind: 'command'; readonly verb: string }
  /** Unless it `isSent`, the client has lost its connection before it came to write. */
  | { readonly kind: 'aborted write'; readonly isSent: boolean }
  | { readonly kind: 'turned away' | 'late request' | 'request' | 'reply' }
);

type PointMark =
  | { readonly kind: 'expiry'; readonly hold: Hold; readonly isEarly: boolean }
  | ({ readonly kind: 'clock' } & Pick<Chronicle['clocks'][number], 'by' | 'rate'>)
  | { readonly kind: 'crash' | 'failover' | 'restart'; readonly forgets: boolean }
  | { readonly kind: 'server frozen'; readonly lasts: Ms }
  | { readonly kind: 'token'; readonly fence: Fence }
  | { readonly kind: 'giving up'; readonly outcome: OpOutcome }
  | { readonly kind: 'server cut off' | 'disconnection' | 'eviction' | 'deletion' }
  | { readonly kind: 'lost request' | 'lost reply' | 'late reply' | 'deadlock' | 'check' | 'retry' };

/** `who` is the client or the server that it is about. */
export type RunMark = MarkPlace & { readonly who: NodeId } & (BarMark | ArrowMark | PointMark);
export type MarkOf<Kind extends RunMark['kind']> = RunMark & { readonly kind: Kind };

export const marksOfKind = <Kind extends RunMark['kind']>(
  marks: readonly RunMark[],
  ...kinds: Kind[]
): MarkOf<Kind>[] => marks.filter((mark): mark is MarkOf<Kind> => kinds.includes(mark.kind as Kind));

export const laneOfNode = (run: Pick<AccountRun, 'clients' | 'serverLane'>, node: NodeId): string =>
  run.clients.includes(node) ? node : run.serverLane(node);

/** The places of an arrow that takes no time. */
export function straightTo(lane: string, who: NodeId, at: Moment): MarkPlace & { who: NodeId; from: MarkPlace } {
  return { lane, who, at, from: { lane: who, at } };
}

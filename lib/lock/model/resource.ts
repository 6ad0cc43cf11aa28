// The protected resource: a single number. Fencing can only be enforced here. The resource checks the token and applies
// the write in one step, as a database does with `UPDATE … WHERE token <= ?`. Source: Kleppmann, "How to do distributed
// locking" (2016). With 'reads-and-writes', a read also installs its token, so it shuts out older holders (Junqueira's
// "mark first", BookKeeper's fencing, HDFS's newEpoch). 'compare' checks no token, but that the value is still the one
// that the writer read.
import type { Actor, Command, Fence, FencePolicy, Instant, NodeId, Phrase, Wording } from '../types/index.ts';
import { deadline, isOver } from './time.ts';
import { tokenWords } from './words.ts';

/** There is a resource unless the lock server holds the data itself. */
export const RESOURCE: NodeId = 'store';

type Store = { readonly value: number; readonly seen: Fence };
type What = 'read' | 'write' | 'compareAndWrite';
type StoreRequest = {
  readonly what: What;
  readonly expected: number;
  readonly value: number;
  readonly fence: Fence;
  readonly life: number;
  /** A time on the resource's wall clock, after which it refuses the request. */
  readonly expires: Instant | null;
};
/** `why` is null when the access was accepted. */
export type StoreReply = {
  readonly life: number;
  readonly value: number;
  readonly why: 'refused' | 'conflict' | null;
};

export function storeRequest(what: What, known: number, fence: Fence, life: number, expires: Instant | null): Command {
  const value = what === 'read' ? known : known + 1;
  const body: StoreRequest = { what, expected: known, value, fence, life, expires };
  const name: Phrase = (wording) => {
    const hasToken = fence !== 0 && (what !== 'read' || wording.showsReadToken);
    return `${accessName(what, known, wording)}${hasToken ? ` (${tokenWords(fence, wording)})` : ''}`;
  };
  return { do: 'send', to: RESOURCE, name, body };
}

/** For example 'read', 'write 1' or 'write 1 if 0'. */
export function accessName(what: What, known: number, { showsCounter }: Wording): string {
  if (what === 'read') return 'read';
  if (!showsCounter) return what === 'write' ? 'write' : 'write if unchanged';
  return what === 'write' ? `write ${known + 1}` : `write ${known + 1} if ${known}`;
}

/** The event for an access. Lock servers that hold the data use it too. */
export function accessNote(access: {
  readonly who: NodeId;
  readonly what: 'read' | 'write';
  readonly fence: Fence;
  readonly seen: Fence;
  readonly accepted: boolean;
  readonly value: number;
}): Command {
  return { do: 'note', event: { kind: 'accessed', ...access } };
}

export function resourceActor(policy: FencePolicy): Actor<Store, StoreRequest> {
  return {
    on(state, input, clock) {
      const store = state ?? { value: 0, seen: 0 };
      if (input.kind !== 'message') return { state: store, commands: [] };
      return access(policy, store, input.from, input.body, clock.wall);
    },
  };
}

function access(policy: FencePolicy, store: Store, who: NodeId, request: StoreRequest, wall: Instant) {
  const { what, fence, life } = request;
  const checked = policy === 'reads-and-writes' || (policy === 'writes' && what !== 'read');
  const stale = checked && fence < store.seen;
  const tooLate = request.expires !== null && isOver(deadline(request.expires), wall);
  const compares = what === 'compareAndWrite' || (policy === 'compare' && what === 'write');
  const conflict = !stale && !tooLate && compares && store.value !== request.expected;
  const accepted = !stale && !tooLate && !conflict;
  const value = accepted && what !== 'read' ? request.value : store.value;
  const seen = checked && !stale ? Math.max(fence, store.seen) : store.seen;
  const why = stale || tooLate ? 'refused' : conflict ? 'conflict' : null;
  const reply: StoreReply = { life, value, why };
  const name: Phrase = (wording) => {
    if (stale) return `refused: ${tokenWords(fence, wording)} < ${wording.token(store.seen)}`;
    if (tooLate) return 'refused: too late';
    if (conflict) return `refused: value ${wording.showsCounter ? `is ${store.value}` : 'has changed'}`;
    return `${what === 'read' ? 'value' : 'written'}${wording.showsCounter ? ` ${value}` : ''}`;
  };
  const commands: Command[] = [
    accessNote({
      who,
      what: what === 'read' ? 'read' : 'write',
      fence,
      seen: store.seen,
      accepted,
      value: what === 'read' ? value : request.value,
    }),
    { do: 'send', to: who, name, body: reply },
  ];
  return { state: { value, seen }, commands };
}

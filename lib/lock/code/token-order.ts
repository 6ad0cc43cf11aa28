// `rising-tokens` for code. There the token is known only when a client passes it to its work, but it counts in the
// order in which Redis has granted the lock.
import { risingTokens } from '../properties/rising-tokens.ts';
import type { Fence, NodeId, Property } from '../types/index.ts';

/** `fence` is 0 until the client has begun its work. */
type Grant = { readonly who: NodeId; readonly fence: Fence };
type Order = { readonly holder: NodeId | null; readonly grants: readonly Grant[] };

export const tokenOrder: Property<Order> = {
  id: risingTokens.id,
  title: risingTokens.title,
  kind: 'always',
  start: { holder: null, grants: [] },
  observe(state, event) {
    if (event.kind === 'freed') return { ...state, holder: null };
    if (event.kind !== 'granted' && event.kind !== 'answered') return state;
    const { who } = event;
    const unused = state.grants.find((grant) => grant.who === who && grant.fence === 0);
    if (event.kind === 'granted') {
      if (state.holder === who) return state;
      return { holder: who, grants: [...state.grants.filter((grant) => grant !== unused), { who, fence: 0 }] };
    }
    if (!event.result.ok) return state;
    const used = { who, fence: event.result.fence };
    return {
      ...state,
      grants: unused ? state.grants.map((one) => (one === unused ? used : one)) : [...state.grants, used],
    };
  },
  holds: (state) => brokenPair(state) === null,
  violation: (state, world, wording) =>
    risingTokens.violation({ highest: {}, broken: brokenPair(state) }, world, wording),
};

function brokenPair({ grants }: Order): { readonly first: Grant; readonly second: Grant } | null {
  const used = grants.filter(({ fence }) => fence !== 0);
  const at = used.findIndex(({ fence }, index) => index > 0 && fence <= (used[index - 1] as Grant).fence);
  return at < 0 ? null : { first: used[at - 1] as Grant, second: used[at] as Grant };
}

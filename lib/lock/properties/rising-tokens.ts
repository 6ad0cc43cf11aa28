// Fencing works only if each later holder has a higher token (see F14). This property looks at what the servers grant,
// even if the answer is lost. A renewal has the same token as its grant, so the same client may get it again. If
// another client gets the same token, the resource would let both write. Tokens of different keys are not compared, and
// 0 means "no token".
import type { Fence, NodeId, Property } from '../types/index.ts';

type Grant = { readonly who: NodeId; readonly fence: Fence };
type Tokens = {
  readonly highest: { readonly [key: string]: Grant };
  readonly broken: { readonly first: Grant; readonly second: Grant } | null;
};

export const risingTokens: Property<Tokens> = {
  id: 'rising-tokens',
  title: 'Each grant’s token is higher than every token granted before.',
  kind: 'always',
  start: { highest: {}, broken: null },
  observe(state, event) {
    if (event.kind !== 'granted' || event.fence === 0 || state.broken) return state;
    const { key, who, fence } = event;
    const first = state.highest[key];
    if (first && first.who === who && first.fence === fence) return state;
    if (first && fence <= first.fence) return { ...state, broken: { first, second: { who, fence } } };
    return { ...state, highest: { ...state.highest, [key]: { who, fence } } };
  },
  holds: ({ broken }) => broken === null,
  violation({ broken }, _, { name, token, tokenName }) {
    if (!broken) return '';
    const { first, second } = broken;
    const came = `${name(second.who)}’s grant came after ${name(first.who)}’s`;
    return second.fence === first.fence
      ? `${came}, but both have ${tokenName} ${token(second.fence)}.`
      : `${came}, but its ${tokenName} ${token(second.fence)} is lower than ${name(first.who)}’s ${token(first.fence)}.`;
  },
};

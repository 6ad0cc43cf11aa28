// Code can extend or shorten a lock that another client holds, which no built-in client does. To give an expiry to a
// lock that has none is a repair, and allowed.
import { FOREVER } from '../model/time.ts';
import type { NodeId, Property } from '../types/index.ts';

type Expiry = { readonly isSet: boolean; readonly broken: { readonly by: NodeId; readonly whose: NodeId } | null };

export const onlyOwnerRenews: Property<Expiry> = {
  id: 'only-owner-renews',
  title: 'Only the holder changes the expiry of the lock.',
  kind: 'always',
  start: { isSet: false, broken: null },
  observe(state, event) {
    if (event.kind === 'freed') return { ...state, isSet: false };
    if (event.kind !== 'granted' || state.broken) return state;
    const broken = state.isSet && event.by !== undefined ? { by: event.by, whose: event.who } : null;
    return { isSet: event.until.$at < FOREVER, broken };
  },
  holds: ({ broken }) => broken === null,
  violation: ({ broken }) => `${broken?.by} has changed the expiry of the lock that ${broken?.whose} holds.`,
};

// No lock: every request is granted at once, to every client. The same programs run with it, which shows what a lock
// prevents.
import type { Backend, LockClient } from '../types/index.ts';

const client: LockClient = {
  call(_state, _op) {
    return { state: null, commands: [], result: { ok: true, fence: 0, validUntil: null } };
  },
  on(state) {
    return { state, commands: [] };
  },
};

export const none: Backend = {
  id: 'none',
  title: 'No lock',
  knobs: [],
  tokens: () => 'none',
  expires: () => false,
  servers: () => ({}),
  client: () => client,
};

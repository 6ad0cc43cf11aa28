// The usual settings of an experiment. choices-text.ts says how each is written.
import { backends } from '../backends/registry.ts';
import { FOREVER } from '../model/time.ts';
import type { Choices, Ms } from '../types/index.ts';

export type { Choices } from '../types/index.ts';

export const USUAL: Choices = {
  lock: 'redis',
  clients: 2,
  ttl: 30,
  hold: 5,
  renew: 'auto',
  release: 'safe',
  fence: 'none',
  recheck: true,
  margin: null,
  onLost: 'stop',
  bound: null,
  patience: FOREVER,
  network: [1, 2],
  stagger: 0,
  faults: [],
  within: null,
  options: {},
  timing: 'every-ms',
  maxStates: 2_000_000,
};

/** The length that back-offs, faults and waits are measured by: the lease, if there is one. */
export function scaleOf({ ttl }: Choices): Ms {
  return ttl >= FOREVER ? USUAL.ttl : ttl;
}

/** The usual length of a fault: one lease longer than a silent holder keeps its lock. */
export function faultLengthOf(choices: Choices): Ms {
  return ((backends[choices.lock]?.ttlsUntilExpiry ?? 1) + 1) * scaleOf(choices);
}

// How the clients of an experiment keep their sessions. Real libraries keep one session for a whole process. That matters only if a
// client does more than take one lock once, so the simpler model with its smaller search is used otherwise.
import { keepsSession } from './options.ts';
import { FOREVER } from './time.ts';
import type { Backend, BackendOptions, Choices } from './types.ts';

export function usualSession(choices: Choices, backend: Backend): Partial<BackendOptions> {
  if (!backend.knobs.includes('guaranteedDelete')) return {};
  const takesSeveral = (choices.rounds ?? 1) > 1 || choices.twoLocks !== undefined;
  // Without heartbeats, a session that its client has left behind expires anyway.
  const outlivesLock = choices.renew !== 'none' && (mayGiveUp(choices) || choices.options.guaranteedDelete === true);
  return takesSeveral || outlivesLock ? { session: 'per-client' } : {};
}

/** Clients that give up never wait for long. So `nobody-stuck` needs a later client wherever a lock can outlast its holder. */
export function hasLatecomer(
  choices: Choices,
  backend: Backend,
  options: BackendOptions,
  isStandard: boolean,
): boolean {
  if (choices.latecomer !== undefined) return choices.latecomer;
  // It also knows who has which lock, and so can name a deadlock.
  if (choices.twoLocks) return true;
  return keepsSession(options) || (isStandard && mayGiveUp(choices) && !backend.expires(options));
}

function mayGiveUp({ patience, options }: Choices): boolean {
  return patience < FOREVER || options.onTimeout === 'give-up';
}

// Short names for what an attack tries.
import { type Goal, type Guarantee, troubles, troubleWords, usualTroubles } from '../question.ts';

export const guaranteeWords: Record<Guarantee, { readonly held: string; readonly broken: string }> = {
  'one-believer': { held: 'One client works at a time', broken: 'Two clients work at once' },
  'no-lost-update': { held: 'No update is lost', broken: 'An update is lost' },
  'only-owner-releases': { held: 'Only the holder releases the lock', broken: 'A client frees another’s lock' },
  'only-owner-renews': { held: 'Only the holder changes the expiry', broken: 'A client changes another’s expiry' },
  'nobody-stuck': { held: 'A waiting client gets the lock', broken: 'The lock stays taken' },
  'rising-tokens': { held: 'Tokens rise with each grant', broken: 'Tokens do not rise' },
  'no-stale-write': { held: 'No stale write is accepted', broken: 'A stale write is accepted' },
};

const either = new Intl.ListFormat('en-GB', { type: 'disjunction' });

export function troublesText(goals: readonly Goal[]): string {
  const some = troubles.filter((one) => goals.some(({ trouble }) => trouble === one));
  return usualTroubles.every((one) => some.includes(one))
    ? 'every fault that was tried'
    : either.format(some.map((one) => troubleWords[one]));
}

/** In the order of their first goal. */
export function byGuarantee<T extends Goal>(goals: readonly T[]): readonly (readonly [Guarantee, readonly T[]])[] {
  const named = new Set(goals.map(({ guarantee }) => guarantee));
  return [...named].map((name) => [name, goals.filter(({ guarantee }) => guarantee === name)]);
}

/** Such as “No update is lost, with a crash or a pause.” */
export const goalLines = (goals: readonly Goal[], side: 'held' | 'broken'): readonly string[] =>
  byGuarantee(goals).map(([guarantee, own]) => `${guaranteeWords[guarantee][side]}, with ${troublesText(own)}.`);

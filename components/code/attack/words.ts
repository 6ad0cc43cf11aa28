// Short names for what an attack tries.
import { type Guarantee, type Trouble, troubles, troubleWords } from '#lib/code/question.ts';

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

export const troublesText = (some: readonly Trouble[]): string =>
  either.format(troubles.filter((trouble) => some.includes(trouble)).map((trouble) => troubleWords[trouble]));

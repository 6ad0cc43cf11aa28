// A template's choices in an address, a form, a draft and a saved attempt. Older ones also hold typed words.
import type { TemplateChoices } from './template.ts';

export const maxBlankText = 1200;

const typedNames = ['useCase', 'check', 'reason', 'notes'];
export const formerNames = 'useCase lock reason ttl heartbeat fencing notes cost check outage'.split(' ');

/** The wizard and older addresses name a check in place of a lock. */
const lockAliases = new Map([
  ['k8s-lease', 'kubernetes-lease'],
  ['conditional-update', 'none'],
  ['unique-constraint', 'none'],
  ['idempotency-key', 'none'],
  ['atomic-counter', 'none'],
]);

/** Of a name given twice, the first value counts. The blanks decide which choices make sense. */
export function parseChoices(given: Readonly<Record<string, unknown>>): TemplateChoices {
  const pairs = Object.entries(given).flatMap(([name, values]) => {
    const [value] = [values].flat();
    const text = typeof value === 'string' || typeof value === 'number' ? String(value).trim() : '';
    if (text === '' || text.length > maxBlankText) return [];
    return [[name, (name === 'lock' && lockAliases.get(text)) || text]];
  });
  return Object.fromEntries(pairs);
}

export const queryOfChoices = (choices: TemplateChoices): string => new URLSearchParams(choices).toString();

export const choicesOfQuery = (query: string): TemplateChoices =>
  parseChoices(Object.fromEntries(new URLSearchParams(query)));

/** What a learner typed into an older template. It is shown, and never judged. */
export const typedWordsIn = (choices: TemplateChoices): string =>
  typedNames.flatMap((name) => choices[name] ?? []).join(' · ');

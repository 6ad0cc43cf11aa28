// Finds a flaw in a part of a reply, also under another key or in another shape than the request asks for.
import { objectsIn } from './find-json.ts';

const flawKey = /breaking|^case$|flaw|counter.?example|correction|problem|issue/i;

const fieldsIn = (value: unknown): readonly (readonly [string, unknown])[] =>
  objectsIn([value]).flatMap((one) => Object.entries(one));

const textsIn = (value: unknown): readonly string[] =>
  fieldsIn(value).flatMap(([, one]) => (typeof one === 'string' ? [one] : []));

/** Empty if there is none. */
export function statedCaseOf(entry: unknown): string {
  const textUnder = (keys: RegExp): string =>
    fieldsIn(entry)
      .flatMap(([key, value]) => (keys.test(key) ? textsIn(value) : []))
      .join(' ')
      .trim();
  return textUnder(/breaking/i) || textUnder(flawKey);
}

export const saysFlawed = (entry: unknown): boolean =>
  fieldsIn(entry).some(([key, value]) =>
    typeof value === 'string' ? key !== 'quote' && /^\W*flawed\b/i.test(value) : value === true && flawKey.test(key),
  );

// Tells whether a part of a reading stands outside the JSON that could be read. That part could state a flaw.
import type { FoundJson } from './find-json.ts';

const quote = String.raw`\\?["'“”„]`;
const colon = String.raw`(?:${quote})? ?:\s*`;
/** A sentence may tell of an empty case. */
const emptyInProse = String.raw`${quote}${quote}(?:[\x60.)*]|,? \w+ )`;

/** The request has these words too, but never as the keys of JSON. */
const readingSigns: readonly string[] = [
  String.raw`\{\s*(?:${quote})?(?:answerId|usesLock|result)${colon}`,
  String.raw`breaking_?Case${colon}(?!${emptyInProse})(?:${quote}|\[)`,
  String.raw`,\s*${quote}result${colon}(?:${quote})?flawed`,
];

export function hasUnreadReading(found: readonly FoundJson[], ids: readonly string[]): boolean {
  const rest = found.at(-1)?.after ?? '';
  const point = String.raw`(?:${ids.join('|')})${colon}\{|[{,]\s*${quote}(?:${ids.join('|')})${quote} ?:`;
  const sign = new RegExp([...readingSigns, point].join('|'), 'i');
  return new RegExp(`answerId${colon}${quote}`).test(rest) || unreadTextsOf(found).some((text) => sign.test(text));
}

const unreadTextsOf = (found: readonly FoundJson[]): readonly string[] => [
  ...found.map(({ before }) => before),
  found.at(-1)?.after ?? '',
];

/** As in “Correction: expiring-hold is flawed.” */
export function isFlawedInProse(found: readonly FoundJson[], id: string): boolean {
  const sign = new RegExp(
    String.raw`${id}[^\w\n.;]{1,9}(?:(?:is|should|be|actually|also|as|to|result)\W{1,9}){0,4}flawed`,
    'i',
  );
  return unreadTextsOf(found).some((text) => sign.test(text));
}

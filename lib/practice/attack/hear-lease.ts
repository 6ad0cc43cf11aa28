// Hears the length of a lease, in digits or in words, among the other durations of an answer.
import { type Design, withinLeaseLimits } from './design.ts';
import { around, mentions, stated } from './mention.ts';

const ONES =
  'one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen'.split(
    ' ',
  );
const TENS = 'twenty thirty forty fifty sixty seventy eighty ninety'.split(' ');
const VALUES = new Map<string, number>([
  ...ONES.map((word, index) => [word, index + 1] as const),
  ...TENS.map((word, index) => [word, 10 * (index + 2)] as const),
  ['half', 0.5],
  ['couple', 2],
]);
const UNITS: readonly (readonly [RegExp, seconds: number])[] = [
  [/px|ms$|milli/, 0.001],
  [/min/, 60],
  [/hour|\d ?h$/, 3600],
];

const DIGITS = /\d+(?:,\d{3})*(?:\.\d+)?/;
const UNIT = '(?:(?:milli)?sec(?:ond)?s?|min(?:ute)?s?|hours?)';
const DURATION = new RegExp(
  [
    `${DIGITS.source} ?(?:${UNIT}|ms|s|h)`,
    `(?:(?:${[...VALUES.keys()].join('|')}|hundred(?: and)?|couple of|half an?) ){1,4}${UNIT}`,
    'a minute|an hour',
    `(?:px|ex|ttl(?: of)?)[ =]${DIGITS.source}(?: ?(?:${UNIT}|ms|s|h))?`,
  ].join('|'),
);

const LEASE =
  /\b(?:ttl|t t l|px|ex|lease\w*|expir\w+|time ?outs?|times out|time to live|session|lock|lasts?|runs out|lapses?|(?:good|valid) for)\b/;
const OTHER_BEFORE =
  /\b(?:every|each|per|once|requests|(?:pause|freeze|froze|stall|wait|takes|deadline|heartbeat|retry)\w*(?: (?:for|of|about|up to))*) $/;
const OTHER_AFTER = /^ (?:gc|pause|freeze|stall|heartbeat|renewal|job|window|of|to pay)\b/;
const ENDLESS = /(?:no|without(?: an?| any)?) (?:ttl|expiry|expiration)|never expires?/;

function secondsOf(phrase: string): number {
  const digits = DIGITS.exec(phrase)?.[0].replaceAll(',', '');
  const spelled = phrase
    .split(' ')
    .reduce((sum, word) => (word === 'hundred' ? 100 * (sum || 1) : sum + (VALUES.get(word) ?? 0)), 0);
  const [, unit = 1] = UNITS.find(([name]) => name.test(phrase)) ?? [];
  return Math.round(1000 * unit * (digits ? Number(digits) : spelled || 1)) / 1000;
}

/** `text` must be `plain`. A length that is `known` gives way to another one, since a mended answer may contain both. */
export function hearLease(text: string, known: Design['leaseSeconds']): Design['leaseSeconds'] {
  const lengths = mentions(text, DURATION).flatMap((mention) => {
    const { before, after } = around(text, mention);
    if (mention.rejected || OTHER_BEFORE.test(before) || OTHER_AFTER.test(after)) return [];
    const near = text.slice(Math.max(0, mention.start - 36), mention.end) + after.slice(0, 20);
    return LEASE.test(near) ? [withinLeaseLimits(secondsOf(text.slice(mention.start, mention.end)))] : [];
  });
  if (lengths.length > 0) return lengths.find((length) => length !== known) ?? known;
  if (stated(text.replaceAll(new RegExp(ENDLESS, 'g'), ''), /ttl|expir\w+|lease|px/))
    return known === 'forever' ? null : known;
  return stated(text, ENDLESS) ? 'forever' : known;
}

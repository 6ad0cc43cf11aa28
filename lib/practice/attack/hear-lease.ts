// Hears the length of a lease, in digits or in words, among the other durations of an answer.
import { type Design, withinLeaseLimits } from './design.ts';
import { around, mentions, stated } from './mention.ts';

const ones =
  'one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen'.split(
    ' ',
  );
const tens = 'twenty thirty forty fifty sixty seventy eighty ninety'.split(' ');
const values = new Map<string, number>([
  ...ones.map((word, index) => [word, index + 1] as const),
  ...tens.map((word, index) => [word, 10 * (index + 2)] as const),
  ['half', 0.5],
  ['couple', 2],
]);
const units: readonly (readonly [RegExp, seconds: number])[] = [
  [/px|ms$|milli/, 0.001],
  [/min/, 60],
  [/hour|\d ?h$/, 3600],
];

const digitsPattern = /\d+(?:,\d{3})*(?:\.\d+)?/;
const unitPattern = '(?:(?:milli)?sec(?:ond)?s?|min(?:ute)?s?|hours?)';
const duration = new RegExp(
  [
    `${digitsPattern.source} ?(?:${unitPattern}|ms|s|h)`,
    `(?:(?:${[...values.keys()].join('|')}|hundred(?: and)?|couple of|half an?) ){1,4}${unitPattern}`,
    'a minute|an hour',
    `(?:px|ex|ttl(?: of)?)[ =]${digitsPattern.source}(?: ?(?:${unitPattern}|ms|s|h))?`,
  ].join('|'),
);

const lease =
  /\b(?:ttl|t t l|px|ex|lease\w*|expir\w+|time ?outs?|times out|time to live|session|lock|lasts?|runs out|lapses?|(?:good|valid) for)\b/;
const otherBefore =
  /\b(?:every|each|per|once|requests|(?:pause|freeze|froze|stall|wait|takes|deadline|heartbeat|retry)\w*(?: (?:for|of|about|up to))*) $/;
const otherAfter = /^ (?:gc|pause|freeze|stall|heartbeat|renewal|job|window|of|to pay)\b/;
const endless = /(?:no|without(?: an?| any)?) (?:ttl|expiry|expiration)|never expires?/;

function secondsOf(phrase: string): number {
  const digits = digitsPattern.exec(phrase)?.[0].replaceAll(',', '');
  const spelled = phrase
    .split(' ')
    .reduce((sum, word) => (word === 'hundred' ? 100 * (sum || 1) : sum + (values.get(word) ?? 0)), 0);
  const [, unit = 1] = units.find(([name]) => name.test(phrase)) ?? [];
  return Math.round(1000 * unit * (digits ? Number(digits) : spelled || 1)) / 1000;
}

/**
 * `text` must be `plain`. A length that is `known` gives way to another one, since a mended answer may contain both.
 */
export function hearLease(text: string, known: Design['leaseSeconds']): Design['leaseSeconds'] {
  const lengths = mentions(text, duration).flatMap((mention) => {
    const { before, after } = around(text, mention);
    if (mention.rejected || otherBefore.test(before) || otherAfter.test(after)) return [];
    const near = text.slice(Math.max(0, mention.start - 36), mention.end) + after.slice(0, 20);
    return lease.test(near) ? [withinLeaseLimits(secondsOf(text.slice(mention.start, mention.end)))] : [];
  });
  if (lengths.length > 0) return lengths.find((length) => length !== known) ?? known;
  if (stated(text.replaceAll(new RegExp(endless, 'g'), ''), /ttl|expir\w+|lease|px/))
    return known === 'forever' ? null : known;
  return stated(text, endless) ? 'forever' : known;
}

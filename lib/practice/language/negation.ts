// Finds the words that a “not” governs, and whether it denies them or only describes a condition or a harm.
import { anyOf, type Clause, find, type Span, textOf } from './clauses.ts';
import { type Word, wordSet } from './words.ts';

/**
 * `subject`: what a denied verb is about. `absent`: denied without rejecting anything, as in “if it has not expired” or
 * “so it cannot sell twice”.
 */
export type Negation = Span & { readonly mood: 'denied' | 'subject' | 'absent' };

const negators = anyOf(
  'not|never|no|nothing|nobody|none|neither|nor|without|versus|lacks?|zero(?= need)',
  '(?<=^|(?:i|we|would|just) )(?:skip(?<!^skip)|avoid|drop|omit|ditch|forget|forgo)(?! (?:locked|them|those|it|anyone|everyone|who\\w*|the (?:ones|sent|done|query|run|rest)))|(?:get|got) rid of|fails? to',
);
const idioms = anyOf(
  '^no (?:matter|doubt|wait|problem|worries|way around|big deal|(?:more|later|less) than)',
  '^(?:no|nothing|not) (?:i|we|it|its|they|you|that|so|because|but)(?! is (?:true|needed))',
  '^no (?:the|a|an|each|just)|^nothing (?:but|else|more|fancy|special)|^not (?:null|bad|much)',
);
const describes = anyOf(
  '^no (?:longer|rows?|match|reply|response|answer|result|end)(?! for)',
  '^not (?:exists?|yet|found)',
);
const harms = anyOf(
  'twice|double|duplicates?|both|again|(?<=(?:a|the|no) )second|two(?! (?:seconds|minutes))|oversell|oversold|overdraw\\w*|overdraft|negative|deadlocks?',
  'overwrit\\w+|clobber|lost|lose|race|races|stuck|forever|damage|harm|corrupt\\w*|interleave|between|else|other|others',
);
const protects = anyOf(
  'stops?|prevents?|helps?|avoids?|protects?|refuses?|rejects?|guarantees?|rules?|needs?|use|check\\w*|lock\\w*|takes?',
  'takeover|go(?:es)? (?:in|into|through|back)|reads?|retry|retries|skips?|gets? (?:the|a)|put|add|send|there',
);
/** To refuse these is the safeguard at work: “the store will not take a smaller epoch”. */
const refusal =
  /^\w+ (?:take|accept|allow|apply|let|honou?r) (?:\w+ ){0,4}(?:smaller|lower|older|old|earlier|stale|second|duplicate)|^not accept(?: it)?$/;
const auxiliaries = wordSet('do does did is are was were has have had would could should must need can will be');
const objectEnds = anyOf('and|is|are|gets?');
const relativeClauseStarts = wordSet('that which who whoever whose provided sure check checks');
const scopeEnds = wordSet('just simply instead rather =');
/** In speech, “I need no lock one update decides” starts anew after the tool. */
const tools = wordSet('lock locks token tokens lease mutex redlock redis zookeeper etcd queue');
const articles = wordSet('a an one the each every');
const maxScope = 16;
const maxSubject = 7;
const maxObject = 7;

/** A denial goes on through the conditions of its clause, and through “or”. */
function endOf(words: readonly Word[], sentence: readonly Clause[], at: number, start: number): number {
  const goesOn = ({ from, isCondition }: Clause) =>
    /^n?or$/.test(words[from]!.text) ||
    (words[from]!.gap === 'space' &&
      (isCondition ? words[from]!.text !== 'and' : /^(?:i|we)$/.test(words[from]!.text) && isRelative(from)));
  // “the version I read”
  const isRelative = (from: number) => /^(?:read|got|saw|hold|have|had|set)$/.test(words[from + 1]?.text ?? '');
  let last = at;
  while (sentence[last + 1] && sentence[last]!.to < start + maxScope && goesOn(sentence[last + 1]!)) last++;
  const end = Math.min(sentence[last]!.to, start + maxScope);
  const stop = words
    .slice(start + 2, end)
    .findIndex(
      ({ text }, place) =>
        scopeEnds.has(text) || (articles.has(text) && tools.has(words[start + 1 + place]!.text) && place > 1),
    );
  return stop < 0 ? end : start + 2 + stop;
}

function negationsAt(words: readonly Word[], sentence: readonly Clause[], at: number, negator: Span): Negation[] {
  const clause = sentence[at]!;
  const { text } = words[negator.from]!;
  const rest = textOf(words, { from: negator.from, to: Math.min(clause.to, negator.from + maxScope) });
  const before = words.slice(Math.max(clause.from, negator.from - maxScope), negator.from).map((word) => word.text);
  const whole = textOf(words, { from: negator.from, to: Math.min(sentence.at(-1)!.to, negator.from + 2 * maxScope) });
  const isSetPhrase = /(?:^| )(?:or not|why not|do nothing)$/.test(`${before.at(-1)} ${text}`);
  if (idioms.test(rest) || isSetPhrase) return [];
  if (/^not (?:only|just) .* (?:but|also) /.test(whole)) return [];
  const scope = { from: negator.from, to: endOf(words, sentence, at, negator.from) };
  const scoped = textOf(words, scope);
  // “It does not reply until a majority has it” states a rule.
  const isRule =
    / (?:unless|without|except) /.test(scoped) ||
    (/ until /.test(scoped) && !/wait|hold|keep|record|stor\w+ wh/.test(rest));
  const isRelative = before
    .slice(1)
    .slice(-3)
    .some((word) => relativeClauseStarts.has(word));
  const prevents = harms.test(rest) && !protects.test(rest) && !/^(?:i|we)$/.test(before[0] ?? '');
  if (
    words
      .slice(negator.to, negator.to + 1)
      .some((word) => text === 'no' && harms.test(word.text) && word.text !== 'other')
  )
    return [{ from: negator.from, to: negator.to + 1, mood: 'absent' }];
  if (clause.isCondition || isRelative || describes.test(rest) || refusal.test(rest) || prevents)
    return [{ from: scope.from, to: Math.min(clause.to, scope.from + 6), mood: 'absent' }];
  if (isRule) return [{ from: scope.from, to: Math.min(clause.to, scope.from + 3), mood: 'absent' }];
  const deniesVerb = text === 'never' || (text === 'not' && auxiliaries.has(before.at(-1) ?? ''));
  const subject = {
    from: Math.max(clause.from, negator.from - maxSubject),
    to: negator.from,
    mood: 'subject',
  } as const;
  if (deniesVerb) return [subject, { ...scope, mood: 'denied' }];
  // In the middle of a clause, “no” denies only its object.
  const isObject = text !== 'not' && (before.length > 3 || !/^(?:no|nothing|nobody|none|neither|nor)$/.test(text));
  const [end] = find(words, scope, objectEnds);
  const to = isObject ? Math.min(end?.from ?? scope.to, scope.from + maxObject) : scope.to;
  return [{ from: scope.from, to, mood: 'denied' }];
}

export function negationsIn(words: readonly Word[], sentence: readonly Clause[]): Negation[] {
  return sentence.flatMap((clause, at) =>
    find(words, clause, negators).flatMap((negator) => negationsAt(words, sentence, at, negator)),
  );
}

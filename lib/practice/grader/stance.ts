// Rules for what counting words cannot see: whether a passage is a statement at all, and whether the speaker stands
// behind it.
import type { Passage } from './passages.ts';
import { type Word, wordSet } from './words.ts';

/** Sentences need these words, and lists of keywords do not. */
const grammar = wordSet(
  'the a an i we you it they he she its their our my them that this is are was be has have do does would will can must should not if so because when where then only until who which each every there to but before after',
);
const reach = 15;

const smallTalk = wordSet(
  'know sure idea good question think about and no yes fine ok okay well sorry really honestly am maybe guess probably depends remember what how say just',
);

/** Such as “I am not sure”. */
export const isSmallTalk = (words: readonly Word[], { from, to }: Passage): boolean =>
  words.slice(from, to).every(({ text }) => grammar.has(text) || smallTalk.has(text));

const joins = wordSet('and with plus');
const explains = wordSet('if so because when where is are it that then only not before after to until the');

/** Such as “I would use a lease and an epoch and a heartbeat”: many items, and nothing said about any of them. */
function isEnumeration(words: readonly Word[]): boolean {
  const items = words.filter(({ text, clause }, at) => joins.has(text) || clause !== words[at - 1]?.clause).length;
  return items >= Math.max(5, words.length / 5) && !words.some(({ text }) => explains.has(text));
}

export function isKeywordList(words: readonly Word[], { from, to }: Passage): boolean {
  const share = (some: readonly Word[]) => some.filter(({ text }) => grammar.has(text)).length / some.length;
  const around = words.slice(Math.max(0, from - reach), to + reach);
  return isEnumeration(around) || (share(around) < 0.09 && share(words.slice(from, to)) < 0.25);
}

const anyOf = (...patterns: readonly string[]): RegExp => new RegExp(`\\b(?:${patterns.join('|')})\\b`);
const textOf = (words: readonly Word[], from: number, to: number): string =>
  words
    .slice(Math.max(0, from), to)
    .map(({ text }) => text)
    .join(' ');

const quotesOthers = anyOf(
  '(people|teams|folks|candidates|some|many|colleague|(every|some)(one|body)) (\\w+ ){0,2}(say|says|said|think|thinks|suggest\\w*|propos\\w+|believ\\w+|reach\\w*|assum\\w+|tell|told|claim\\w*)',
  'tempt\\w+|naive\\w*|myth|trap|mistake|misconception|reflex|instinct|pitfall|used to',
  '(obvious|usual|classic|common|wrong|popular|textbook|first) (answer|fix|idea|way|bug|thought|approach)',
  '(you|one) (might|could|would) (think|say)|(i|we) (would|will|do) (not|never) (do|use|hold|keep|rely|trust|take)',
);
const refutes = anyOf(
  '(that|this|it|which) (is|was|would be) (\\w+ )?(wrong|false|broken|racy|a race|the bug|a bug|a mistake|a trap|nonsense|unsafe)',
  '(does|do|will|would|did|can) not (work|help|fix|solve|protect|save|close|prevent)',
  'not (enough|true|safe|sufficient)|(that|this|which) (fails|breaks)|bad idea|(fixes|solves|proves) nothing',
);
const dismisses = anyOf(
  'overkill|unnecessary|pointless|useless|needless|over ?engineer\\w+|overrated|superfluous',
  '(buys?|gains?|gives?|adds?) (us |you |me )?(very )?(little|nothing)|(adds only|only adds|just adds)',
  'not (bother|worth|see the point|necessary|needed)|no (need|point)|(am|is|advise) against|do without',
  'leave (\\w+ ){0,3}out|(i|we) would (skip|avoid|drop)|(i|we) (would|will|do) not (use|add|need|want|set|send|put)',
);

/** The passage is presented as another person's idea. */
export const isQuoted = (words: readonly Word[], { from, to }: Passage): boolean =>
  quotesOthers.test(textOf(words, from - 10, to));

export const isRefuted = (words: readonly Word[], { from, to }: Passage): boolean =>
  refutes.test(textOf(words, from, to + 14));

export const isDismissed = (words: readonly Word[], { from, to }: Passage): boolean =>
  dismisses.test(textOf(words, from, to + 4));

const denialBefore = /^((?:\w+ ){0,2}(?:i|we)(?: do| would| will)?) (?:not|never) (.+)$/;
const denialAfter =
  /^(.+) (?:is|are|would be) (?:\w+ )?(?:overkill|unnecessary|pointless|useless|not needed|wrong|a mistake|a bad idea)$/;
const secondStatement = anyOf('but|so|because|since|instead|then|until|unless|without|i|we');

/** If the passage is one denied statement, that statement without the denial. */
export function withoutDenial(words: readonly Word[], { from, to }: Passage): string | null {
  if (words[from]!.clause !== words[to - 1]!.clause) return null;
  const text = textOf(words, from, to);
  const [, subject = '', rest = denialAfter.exec(text)?.[1]] = denialBefore.exec(text) ?? [];
  return rest === undefined || secondStatement.test(rest) ? null : `${subject} ${rest}`;
}

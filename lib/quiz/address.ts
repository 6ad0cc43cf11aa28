// A quiz round in the address: `?seed=4821&n=10&depth=senior&of=fencing.redlock`. It includes the lessons, so that the
// same address gives the same round tomorrow and for other people. Anyone can write an address by hand, so every value
// has limits, and a value that cannot be used gives a message.
import { type Depth, depths } from '#lib/cards/card.ts';
import { defaultDepth } from '#lib/cards/depth.ts';
import { type Query, withQuery } from '#lib/query.ts';

export const roundKinds = ['questions', 'drills', 'histories', 'all'] as const;
export type RoundKind = (typeof roundKinds)[number];

export type RoundAddress = {
  /** Null: the server draws a seed and puts it into the address. */
  readonly seed: number | null;
  readonly count: number;
  readonly depth: Depth;
  /** Slugs of lessons. Null: the server chooses them for the viewer. */
  readonly of: readonly string[] | 'all' | null;
  /** Only these questions, mixed by the seed. */
  readonly only: readonly string[] | null;
  /** Exactly these questions, in this order. The other settings then describe the next round. */
  readonly ask?: readonly string[] | undefined;
  /** With a seed and no kind, a round has questions and histories, so that saved addresses keep their rounds. */
  readonly kind?: RoundKind | undefined;
  readonly clock: boolean;
  /** Asks how sure the learner is of each answer. */
  readonly sure?: true | undefined;
  /** Saved with each answer, so that the round goes on from them. Without one, the server finds or begins a round. */
  readonly id?: string | undefined;
};

type FromAddress =
  { readonly kind: 'round'; readonly round: RoundAddress } | { readonly kind: 'bad'; readonly why: string };

export const counts = [5, 10, 20] as const;
const usual = 10;
const maxCount = 20;
export const maxRoundSeed = 999_999;
const maxNames = 100;
/** What a form sends as `of` to leave the lessons to the server. */
export const ownLessons = 'mine';

export const usualRound: RoundAddress = {
  seed: null,
  count: usual,
  depth: defaultDepth,
  of: null,
  only: null,
  clock: false,
};

/** A whole number between these limits, written in digits; else null. */
export function numberIn(text: string | readonly string[] | undefined, from: number, to: number): number | null {
  if (typeof text !== 'string' || !/^\d{1,15}$/.test(text)) return null;
  const number = Number(text);
  return number >= from && number <= to ? number : null;
}

export const roundIdIn = ({ round }: Query): string | undefined => /^[\w-]{1,40}$/.exec(`${round ?? ''}`)?.[0];

/** It only has to differ among one learner's rounds. */
export const newRoundId = (now: number): string => now.toString(36);

const kindIn = ({ kind }: Query): RoundKind | undefined => roundKinds.find((one) => one === kind);

/** `level` is the depth of a new round that names none. With a seed and no depth, an address means “staff”. */
export function fromAddress(query: Query, level: Depth = defaultDepth): FromAddress {
  const { seed, n, depth, of = ownLessons, only, clock } = query;
  const count = n === undefined ? usual : numberIn(n, 1, maxCount);
  if (count === null) return bad(`The number of questions in the link must be a whole number from 1 to ${maxCount}.`);
  const number = seed === undefined ? null : numberIn(seed, 0, maxRoundSeed);
  if (seed !== undefined && number === null) {
    return bad(`The seed in the link must be a whole number from 0 to ${maxRoundSeed}.`);
  }
  const known = depths.find((one) => one === (depth ?? (seed === undefined ? level : 'staff')));
  if (!known) return bad(`The depth in the link must be one of ${depths.join(', ')}.`);
  const lessons: RoundAddress['of'] | undefined = of === ownLessons ? null : of === 'all' ? 'all' : namesIn(of);
  const questions = only === undefined ? null : namesIn(only);
  const ask = query.ask === undefined ? null : namesIn(query.ask)?.slice(0, maxCount);
  if (lessons === undefined || questions === undefined || ask === undefined)
    return bad('The chapters or questions in the link cannot be read.');
  const kind = kindIn(query);
  if (query.kind !== undefined && !kind) return bad(`The kind in the link must be one of ${roundKinds.join(', ')}.`);
  const round = { seed: number, count, depth: known, of: lessons, only: questions, kind, clock: clock === 'on' };
  const id = roundIdIn(query);
  return { kind: 'round', round: { ...round, ask: ask ?? undefined, sure: query.sure === 'on' || undefined, id } };
}

export function toAddress({ seed, count, depth, of, only, ask, kind, clock, sure, id }: RoundAddress): string {
  return withQuery('/quiz', {
    seed: seed ?? undefined,
    n: count,
    depth,
    kind,
    of: of === 'all' ? of : of?.join('.'),
    only: only?.join('.'),
    clock: clock ? 'on' : undefined,
    sure: sure && 'on',
    ask: ask?.join('.'),
    round: id,
  });
}

/** A new round with the settings of this one. */
export const anotherAddress = (round: RoundAddress): string =>
  toAddress({
    ...round,
    seed: null,
    of: round.only ? null : round.of,
    only: null,
    ask: undefined,
    id: undefined,
    count: Math.max(round.count, counts[0]),
  });

/** Some questions of this round again. The same seed gives them the same numbers and histories. */
export const retryAddress = (round: RoundAddress, ask: readonly string[], id?: string): string =>
  toAddress({ ...round, only: null, ask, id });

/** Opens the unfinished round, or a new one. Link to it with a full page load, or the router would keep its round. */
export const quizAddress = (lesson?: string): string => withQuery('/quiz', { of: lesson });

/** A round of one drill. Without a seed, the server draws one. */
export const drillAddress = (id: string, seed?: number): string =>
  withQuery('/quiz', { seed: seed && seed % (maxRoundSeed + 1), n: 1, only: id });

/** A round of one history. Without a seed, the server draws one. */
export const historyAddress = (id: string, seed?: number, round?: string): string =>
  withQuery('/quiz/history', { q: id, seed, round });

function namesIn(text: string | readonly string[]): readonly string[] | undefined {
  if (typeof text !== 'string' || !/^[a-z0-9-]+(\.[a-z0-9-]+)*$/.test(text)) return undefined;
  const names = [...new Set(text.split('.'))];
  return names.length <= maxNames ? names : undefined;
}

function bad(why: string): FromAddress {
  return { kind: 'bad', why };
}

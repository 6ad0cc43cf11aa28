// What a text says, in terms of the ideas of content/ideas.yaml. Attempts store claims, so these names are permanent.

export type Idea = {
  readonly id: string;
  readonly name: string;
  /** A tool is a product, a command or another term. It is read from its name alone, and earns no point. */
  readonly kind: 'sound' | 'mistake' | 'tool';
  /** `lesson#anchor`. */
  readonly section: string;
  readonly cards: readonly string[];
  /** Patterns of its names, over words in lower case with one space between them. */
  readonly terms: readonly string[];
  /** Patterns of code that states it, in the same form. */
  readonly code: readonly string[];
  /** Patterns of the words that state this mistake, in the same form. “ … ” stands for a few words. */
  readonly signs: readonly string[];
  /** Patterns of words beside a sign that can make it right, such as “in a Lua script”. */
  readonly unless: readonly string[];
  /** The ideas that cannot be true beside this mistake, so they become doubtful. */
  readonly contradicts: readonly string[];
  /** The ideas that this mistake makes worthless: a fresh key for each retry is no idempotency key. */
  readonly undoes: readonly string[];
  /** The mistakes that it is to reject this idea. */
  readonly opposites: readonly string[];
};

/** The learner's own words: `text` is `answer.slice(start, end)`. */
export type Evidence = { readonly start: number; readonly end: number; readonly text: string };

export type Stance = 'used' | 'rejected' | 'asked' | 'mentioned';

/** `quorum` is how many of the `servers` must agree. */
export type Amount =
  | { readonly role: 'lease' | 'renewal' | 'work'; readonly value: number; readonly unit: 'seconds' }
  | { readonly role: 'quorum' | 'servers'; readonly value: number; readonly unit: 'servers' };

export type Claim = {
  readonly idea: string;
  readonly stance: Stance;
  /** From 0 to 1: how surely the text uses the idea. A name alone has none. */
  readonly confidence: number;
  /** The text has one of the idea's terms. */
  readonly isNamed: boolean;
  /** What it applies to: the row that is locked, or the parts of a key or token. */
  readonly about: readonly string[];
  readonly amounts: readonly Amount[];
  readonly evidence: Evidence;
};

/** In `about`: the safeguard cannot work as stated, as when its condition points the wrong way. */
export const reversed = 'reversed condition';

/** From `doubtful` on, a claim counts as heard. */
export const thresholds = { doubtful: 0.25, sure: 0.5 } as const;

export function amountIn(claims: readonly Claim[], role: Amount['role']): number | undefined {
  return claims.flatMap(({ amounts }) => amounts).find((amount) => amount.role === role)?.value;
}

/** Each renewal belongs to the nearest lease. The slowest renewal counts, or without one the longest lease. */
export function timesIn(claims: readonly Claim[]): {
  readonly lease?: Claim | undefined;
  readonly renewal?: Claim | undefined;
} {
  const stating = (role: Amount['role']) => claims.filter((claim) => amountIn([claim], role) !== undefined);
  const pairs = stating('renewal').map((renewal) => {
    const distance = ({ evidence }: Claim) =>
      Math.abs(evidence.start - renewal.evidence.start) * (evidence.start > renewal.evidence.start ? 3 : 1);
    return { renewal, lease: stating('lease').sort((one, two) => distance(one) - distance(two))[0] };
  });
  const share = ({ lease, renewal }: (typeof pairs)[number]) => (secondsOf(renewal) ?? 0) / (secondsOf(lease) ?? 1);
  return (
    pairs.sort((one, two) => share(two) - share(one))[0] ?? {
      lease: stating('lease').sort((one, two) => secondsOf(two)! - secondsOf(one)!)[0],
    }
  );
}

export const secondsOf = (claim: Claim | undefined): number | undefined => claim?.amounts[0]?.value;

/** Null unless the text has both numbers. */
export function isRenewedInTime(claims: readonly Claim[]): boolean | null {
  const { lease, renewal } = timesIn(claims);
  return lease && renewal ? secondsOf(renewal)! < secondsOf(lease)! : null;
}

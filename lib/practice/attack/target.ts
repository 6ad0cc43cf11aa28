// What one question gives to an attack: its words, what must hold, what can go wrong, and what its rubric says about a
// design.
import { type Check, isToken, type Lock } from './design.ts';
import type { Meaning } from './meanings.ts';

/** See threats.ts. */
export type ThreatId =
  | 'slow-renewal'
  | 'minority'
  | 'race'
  | 'overrun'
  | 'long-hold'
  | 'slow-clock'
  | 'pause'
  | 'late-release'
  | 'crash'
  | 'blocking-crash'
  | 'restart'
  | 'lost-reply'
  | 'failover';

export type Target = {
  /** The engine has a model of what matters in this question. Otherwise no screen attacks or draws a design for it. */
  readonly isModelled: boolean;
  /** "server", "seat 14A", "the seats table". */
  readonly actor: string;
  readonly resource: string;
  readonly store: string;
  /** The write as a verb ("sells") and as a noun ("sale"). */
  readonly writes: string;
  readonly write: string;
  readonly guarantee: string;
  readonly property: 'no-double-effect' | 'no-lost-update';
  /** What it costs when the property breaks. */
  readonly harm: string;
  /** In the order in which they are tried, after the threats to a design's own numbers. */
  readonly threats: readonly ThreatId[];
  /** The checks that can protect the resource, the most fitting first. */
  readonly accepts: readonly Check[];
  /** Is the resource in the database, where a transaction covers it? */
  readonly transactional?: true | undefined;
  /** It stands in for a lock whose product the answer does not name. */
  readonly usualLock?: Lock;
  /** How long the work can take, if it is long. */
  readonly workSeconds?: number;
  /** What a lock is good for here, even if a check keeps the resource safe. It follows "it". */
  readonly lockIsFor?: string;
  /** The back of a card that was made from a lost attack. */
  readonly remedy: string;
  /** The parts of the problem that the engine cannot model. */
  readonly leavesOut: string;
  /** Ideas that mean something else for the design here than in meanings.ts. */
  readonly means: Readonly<Record<string, Meaning>>;
  /** Rows whose lock does not protect the resource. */
  readonly otherRows?: readonly string[];
};

/** A token is a token, wherever it comes from. */
export const accepts = (accepted: readonly Check[], check: Check): boolean =>
  accepted.includes(isToken(check) ? 'token' : check);

export const threatsTo = ({ threats }: Target): readonly ThreatId[] => ['slow-renewal', 'minority', ...threats];

// What can be asked about a lock that is given as code, and the answers. Plain JSON, so a page needs no engine for it.
import type { ReplayStep } from '#lib/story/replay.ts';
import type { Story } from '#lib/story/story.ts';
import type { BugCause } from './bug-cause.ts';

export type { BugCause };

/** One fault at one client, or work that outlasts the lease. */
export const usualTroubles = ['none', 'crash', 'pause', 'delay', 'loss', 'clockJump', 'longWork'] as const;
/** Code that means to renew also meets a failed command during long work. */
export const troubles = [...usualTroubles, 'failedRenewal'] as const;
export type Trouble = (typeof troubles)[number];

/** These follow “with”. */
export const troubleWords: Record<Trouble, string> = {
  none: 'no fault',
  crash: 'a crash',
  pause: 'a pause',
  delay: 'a late message',
  loss: 'a failed command',
  clockJump: 'a clock jump',
  longWork: 'long work',
  failedRenewal: 'a failed renewal',
};

export const guarantees = [
  'one-believer',
  'no-lost-update',
  'only-owner-releases',
  'only-owner-renews',
  'nobody-stuck',
  'rising-tokens',
  'no-stale-write',
] as const;
export type Guarantee = (typeof guarantees)[number];

export type Goal = { readonly trouble: Trouble; readonly guarantee: Guarantee };

/** `line` counts from 1. It is null for what has no place, such as a missing export. */
export type CodeFault = { readonly line: number | null; readonly words: string };

/** What a single run shows to be wrong. With a `cause`, it counts as a bug. */
export type CodeFlaw = CodeFault & { readonly cause?: BugCause };

/** The mistake behind a run. `who` makes it, and `whose` holds the lock. */
export type Blame = {
  readonly cause: BugCause;
  readonly line: number | null;
  readonly who?: string;
  readonly whose?: string;
};

/** Where a client is in the code. `line` is null between two calls. `hue` is its colour in the story. */
export type Cursor = {
  readonly who: string;
  readonly hue: number;
  readonly line: number | null;
  readonly state: 'running' | 'working' | 'paused' | 'crashed' | 'done';
};

/** One step through a run. `until` is how much of the story's width shows. */
export type Frame = ReplayStep & { readonly cursors: readonly Cursor[] };

export type BrokenRun = {
  /** One sentence: what went wrong. */
  readonly words: string;
  readonly story: Story;
  readonly frames: readonly Frame[];
};

export type CodeFinding = Goal &
  (
    | { readonly kind: 'holds' | 'unknown' }
    /** `isUnavoidable`: every lease, or every one without a token, breaks this guarantee here, so it is no bug. */
    | { readonly kind: 'violated'; readonly isUnavoidable: boolean; readonly run: BrokenRun; readonly blame: Blame }
  );
export type ViolatedFinding = Extract<CodeFinding, { kind: 'violated' }>;

/** The code cannot run, or it never takes the lock or never works. */
export type Rejected = CodeFault & {
  readonly kind: 'rejected';
  /** All that keeps it from running, if more is known than the first. */
  readonly obstacles?: readonly CodeFault[];
  /** Code to add to the file. */
  readonly wrapper?: string | null;
  readonly files?: LockReading['files'];
  readonly reading?: LockReading;
};

/** Lock code that never ran: a whole function with its name, one line, or the next round of a loop around the work. */
export type UnrunCode = { readonly name: string | null; readonly line: number; readonly isLoop?: boolean };

export type Checked = {
  readonly kind: 'checked';
  readonly findings: readonly CodeFinding[];
  /** The sentences that say what "holds" rests on. */
  readonly bounds: readonly string[];
  /** What is wrong although it breaks no guarantee. In an exercise, the first of these rejects the code. */
  readonly warnings: readonly CodeFlaw[];
  readonly reading?: LockReading;
  /** Lock code that ran, but that no search has judged. The words follow its place. */
  readonly unjudged?: readonly CodeFault[];
  readonly unrun?: readonly UnrunCode[];
  /** The search goes on, so what holds may still break. */
  readonly isPartial?: boolean;
};

export type CheckOutcome = Rejected | Checked;

/** A lock as people have it at work. */
export type LockFiles = {
  readonly source: string;
  /** The files that it imports, by their path from its folder. */
  readonly imported?: { readonly [path: string]: string };
  /** For each file, the key in `imported` that each of its imports leads to. The main file's own key is empty. */
  readonly links?: { readonly [file: string]: { readonly [name: string]: string } };
  /** In the same form, a clause for each import at which the project may load other code. */
  readonly doubts?: LockFiles['links'];
  /** The Redis clients that its package.json names. */
  readonly dependencies?: readonly string[];
  /** The major versions that the project leaves open, the newest first. `reason` follows “since”. */
  readonly nodeRedis?: { readonly versions: readonly number[]; readonly reason: string };
  /** A sentence for each settings file of the project that could not be used. */
  readonly problems?: readonly string[];
  /** The function or method to call, if not the one that is found first. */
  readonly entry?: string;
};

/** How a lock was understood. */
export type LockReading = {
  /** Such as “JobMutex.acquire and release”. */
  readonly entry: string;
  /** Other values for `LockFiles.entry`. */
  readonly otherEntries: readonly string[];
  readonly client: string;
  /** Neither an import nor the project names the client. */
  readonly isClientGuessed?: boolean;
  /** The parameters through which the caller names the owner. Each call got another value. */
  readonly owners?: readonly string[];
  /** The settings that are part of the key. Every process had the same values. */
  readonly sharedSettings?: readonly string[];
  /** Such as “node-redis 4”, if the project may have another version that behaves differently. */
  readonly foundWith?: string;
  /** The imports, services and other names that got a harmless stub. */
  readonly standIns: readonly string[];
  /** Whether one object serves all calls of a process, or each call has its own. */
  readonly objects?: 'shared' | 'own';
  /** The entry is not exported, and the exported functions could not be checked. */
  readonly isInternal?: boolean;
  /** A clause for each guess that could hide a bug. With one, the lock is only partly checked. */
  readonly gaps?: readonly string[];
  /** A sentence for each setting that can turn the lock off. */
  readonly assumptions?: readonly string[];
  /** A sentence for each value that was assumed, and for each file that was replaced. */
  readonly notes?: readonly string[];
  /** The branches at which the code goes on without its lock if Redis is down. */
  readonly fallbacks?: readonly CodeFault[];
  /** Lines count on through the imported files. Each begins at its `firstLine`. */
  readonly files: readonly { readonly path: string; readonly firstLine: number }[];
};

export type Attack = LockFiles & {
  /** In order; the attack ends at the first that is violated. Without goals, all usual ones are tried. */
  readonly goals?: readonly Goal[];
};

/** `done` is a share from 0 to 1. `found` comes with each new verdict, and has all of them so far. */
export type AttackProgress = {
  readonly done: number;
  readonly states: number;
  readonly trouble: Trouble;
  readonly found?: Checked;
};

export { maxSourceLength, maxTotalLength } from './sandbox/limits.ts';

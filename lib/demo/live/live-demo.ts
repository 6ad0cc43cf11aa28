// A live demo: a run that plays in place while the reader disturbs it. content/live has one for each chapter.
import type { Chronicle, Ms, NodeId, System, Trace } from '#lib/lock/index.ts';
import type { TimedSentence, Timeline } from '#lib/story/clock/timeline.ts';

export type LiveSwitch = {
  readonly id: string;
  readonly name: string;
  /** Explains the name, where its chapter has not. */
  readonly hint?: string;
  /** The fault that it cures: 'a crash'. */
  readonly isFor?: string;
  /** A switch that must be on with it, and one that must be off. */
  readonly needs?: string;
  readonly excludes?: string;
  /** It shows only after a first try or a link has turned it on. With `alone`, it goes with no other switch. */
  readonly forTry?: true | 'alone';
};

export type LiveButton = Pick<LiveSwitch, 'id' | 'name' | 'hint'> & {
  /** For the heading: 'A freezes'. */
  readonly event: string;
  /** It strikes then, unless the reader has moved the cursor to another moment at which it can. */
  readonly usualAt: Ms;
} & (
    | /** The run waits for the reader at `wakeBy`, if the node is still frozen. With `lasts`, it wakes by itself. */
    { readonly kind: 'pause'; readonly node: NodeId; readonly wakeBy: Ms; readonly lasts?: Ms }
    | { readonly kind: 'crash'; readonly node: NodeId; readonly restartsAfter?: Ms }
    | { readonly kind: 'clockJump'; readonly node: NodeId; readonly by: Ms }
    /** Loses the next message that one of `from` sends to the node. */
    | { readonly kind: 'loss'; readonly node: NodeId; readonly from: readonly NodeId[] }
    /** Kills the first lock server. Another takes over, if the lock has one that can. */
    | { readonly kind: 'failover' }
    /** Makes the node do now what it would do later. `timer` says what, if there is a choice. */
    | { readonly kind: 'start'; readonly node: NodeId; readonly timer?: string }
  );

/** A pause without `until` lasts until the reader ends it. */
export type LivePress = { readonly id: string; readonly at: Ms; readonly until?: Ms };

/** All that decides a run: the switches that are on, and the presses in their order. */
export type LiveSetting = { readonly on: readonly string[]; readonly presses: readonly LivePress[] };

export type LiveRow = { readonly id: string; readonly name: string; readonly shortName?: string };

/** The part of a demo that a page needs before the engine is there. */
export type LiveControls = {
  readonly id: string;
  readonly goal: string;
  readonly switches: readonly LiveSwitch[];
  readonly buttons: readonly LiveButton[];
  /** With these switches on, the chapter calls the design safe. Null if no design is. */
  readonly safeWith: readonly string[] | null;
  /** Designs that run side by side, under one press. A row is open while its id is among those that are `on`. */
  readonly rows?: readonly LiveRow[] | undefined;
  /** What the comparison of its rows rests on. */
  readonly assumes?: string | undefined;
};

/** Headings for a harm that a switch can prevent, and for a switch that makes a design better or safe. */
export type VerdictWords = Readonly<Record<'broken' | 'helped' | 'cured', string>>;

export type LiveDemo = LiveControls & {
  /** The length of its axis, unless a run is much shorter or does not fit. */
  readonly length: Ms;
  readonly opensWith?: readonly string[];
  /** The harm grows after the first violation, so the run goes on. */
  readonly runsOn?: true;
  readonly verdicts?: Partial<VerdictWords>;
  design(on: Readonly<Record<string, boolean>>): LiveDesign;
  /** Makes one picture from the runs of its rows. */
  compare?(runs: readonly RowRun[], setting: LiveSetting): Timeline;
};

export type RowRun = LiveRow & PressedRun & { readonly events: Chronicle; readonly timeline: Timeline };

export type LiveDesign = {
  /** A run is harmed if it breaks one of the system's properties. */
  readonly system: System;
  /** At most four short lines. What a switch has changed stands between `*`. */
  readonly code: readonly string[];
  tell(run: PressedRun & { readonly events: Chronicle }): LiveTelling;
};

export type PressedRun = {
  readonly trace: Trace;
  /** The presses that took effect, and when. */
  readonly strikes: readonly { readonly press: LivePress; readonly at: Ms }[];
  readonly end: Ms;
  /** `waiting`: the run goes on once the reader wakes a frozen node. */
  readonly outcome: 'harmed' | 'unharmed' | 'waiting';
};

export type StakeRow = { readonly name: string; readonly value: string; readonly tone?: TimedSentence['tone'] };

/** The thing that can be harmed, such as a statement. Its last row is the total. */
export type Stake = { readonly title: string; readonly rows: readonly StakeRow[]; readonly tickets?: number };

/** From `at` on: the stake, and the line of code at which each client stands. */
export type LiveStatus = { readonly at: Ms; readonly stake: Stake; readonly lines: readonly (number | null)[] };

/** Times are the engine's. `ending` is the sentence for the run's outcome. */
export type LiveTelling = Omit<Timeline, 'length' | 'end'> & {
  readonly statuses: readonly LiveStatus[];
  readonly ending: string;
};

/** A run, ready to show. Plain JSON. */
export type LiveRun = Pick<PressedRun, 'outcome'> & {
  readonly setting: LiveSetting;
  readonly code: readonly string[];
  readonly timeline: Timeline;
  readonly statuses: readonly LiveStatus[];
};

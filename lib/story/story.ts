// The story of a run, ready to draw: the few moments that explain it. Only a live demo's is to scale. Plain
// JSON, so a page can show it without the engine. Places across are shares of the width; places down are pixels.

/** `held`: the lock's own record. `believed`: the client's view. The others are what a client does meanwhile. */
export type BarKind = 'held' | 'believed' | 'frozen' | 'down' | 'cut off' | 'busy' | 'waiting';
/** `both` marks two believers, `rest` the part of a lease that is still to come, and `level` a quantity over time. */
export type OtherBarKind = 'both' | 'rest' | 'level' | 'state' | 'harmed';

/** `hue` is the place of a client among the clients, and null for what belongs to none. */
type Hued = { readonly hue: number | null };
type Point = { readonly x: number; readonly y: number };

export type StoryLane = Hued & {
  readonly kind: 'lock' | 'client' | 'store';
  /** Only a client's name is drawn from here, with its sign. The other names are labels. */
  readonly name: string;
  readonly y: number;
  readonly height: number;
  /** It has no line. */
  readonly isBare?: boolean;
};
export type Bar = Hued & {
  readonly kind: BarKind | OtherBarKind;
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly height: number;
  /** The share of a lease that is left at the end of its bar. Null if the bar does not drain. */
  readonly left: number | null;
  /** How full it is along its length, both as shares. It takes the place of `left`. */
  readonly levels?: readonly (readonly [along: number, level: number])[];
};
export type StoryArrow = Hued & {
  readonly from: Point;
  readonly to: Point;
  readonly kind: 'read' | 'write' | 'refused';
};
export type StoryLabel = Hued &
  Point & {
    readonly text: string;
    /** In em, so that it can be kept inside the picture. */
    readonly width: number;
    /** In em: how far its middle is to the right of `x`. */
    readonly shift: number;
    /** Where its thin line leads. Null for a label inside a bar. */
    readonly pointsTo: number | null;
    /** It shows once the story has come this far. */
    readonly since: number;
    readonly isEnding: boolean;
    /** A `chip` is what a client has in hand. `inverse` stands on a red bar, and `backed` on a pattern. */
    readonly tone?: 'muted' | 'strong' | 'chip' | 'inverse' | 'backed' | 'broken' | 'held' | undefined;
  };
export type StoryFlight = Hued & { readonly from: Point; readonly to: Point };

/** The colour of a sentence: a client's hue, the run's verdict, or neither. */
export type Tone = number | 'broken' | 'held' | null;
export type Caption = { readonly at: number; readonly seconds: number; readonly words: string; readonly tone: Tone };
export type AxisTick = { readonly x: number; readonly text: string };

export type Story = {
  readonly height: number;
  /** Where time begins. The names of the lanes stand to its left. */
  readonly origin: number;
  /** Bars are drawn up to here. */
  readonly now: number;
  readonly lanes: readonly StoryLane[];
  readonly bars: readonly Bar[];
  /** What the stores hold. The latest bars reach the right edge. */
  readonly states: readonly Bar[];
  /** Drawn from `now` on. */
  readonly ahead: readonly Bar[];
  readonly arrows: readonly StoryArrow[];
  readonly flights: readonly StoryFlight[];
  /** Faults that take no time, such as a lost message. */
  readonly faults: readonly Point[];
  readonly labels: readonly StoryLabel[];
  /** Until a run has a verdict, no label is its ending. */
  readonly ending: { readonly x: number; readonly seconds: number; readonly isBroken: boolean };
  /** One sentence for each moment, without the ending's verdict. */
  readonly captions: readonly Caption[];
};

export const fontPx = 13;
/** Labels are placed for this width. Their text shrinks with a narrower picture. */
export const minWidth = 340;
/** The share of the width that the names of the lanes take, unless one needs more. */
export const gutter = 0.16;
export const barHeight = 24;
/** A page keeps this much free for a brief story. One whose labels need more is drawn a little smaller. */
export const briefHeight = 160;

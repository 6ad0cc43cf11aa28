// The story of a run, ready to draw: the few moments that explain it, in their order and not to scale. Plain JSON, so
// a page can show it without the engine. Places across are shares of the width; places down are pixels.

/** `held`: the lock's own record. `believed`: the client's view. The others are what a client does meanwhile. */
export type BarKind = 'held' | 'believed' | 'frozen' | 'down' | 'cut off' | 'busy' | 'waiting';

/** `hue` is the place of a client among the clients, and null for what belongs to none. */
type Hued = { readonly hue: number | null };
type Point = { readonly x: number; readonly y: number };

export type StoryLane = Hued & {
  readonly kind: 'lock' | 'client' | 'store';
  /** Empty for a cluster's servers after the first, whose name stands for all. */
  readonly name: string;
  /** Of a cluster's server. */
  readonly number: number | null;
  readonly y: number;
  readonly height: number;
  readonly nameY: number;
};
export type Bar = Hued & {
  readonly kind: BarKind;
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly height: number;
  /** The share of a lease that is left at the end of its bar. Null if the bar does not drain. */
  readonly left: number | null;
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
  };
export type Caption = { readonly at: number; readonly words: string };

/** What the store holds, from this place on. */
export type StoreState = { readonly since: number; readonly text: string; readonly isHarmed: boolean };
export type StoryFlight = Hued & { readonly from: Point; readonly to: Point };
/** The present moment of a run that the reader steps through. */
export type StoryCursor = {
  readonly x: number;
  /** The run is long, and its first moments are left out. */
  readonly isCut: boolean;
  readonly flights: readonly StoryFlight[];
  /** The messages in flight. */
  readonly words: readonly string[] | null;
};

export type Story = {
  readonly height: number;
  readonly lanes: readonly StoryLane[];
  readonly bars: readonly Bar[];
  readonly arrows: readonly StoryArrow[];
  /** Faults that take no time, such as a lost message. */
  readonly faults: readonly Point[];
  readonly labels: readonly StoryLabel[];
  readonly states: readonly StoreState[];
  /** Until a run has a verdict, no label is its ending. */
  readonly ending: Point & { readonly isBroken: boolean; readonly isAtStore: boolean };
  readonly cursor: StoryCursor | null;
  /** One sentence for each moment, without the ending's verdict. */
  readonly captions: readonly Caption[];
};

export const fontPx = 13;
/** Labels are placed for this width. Their text shrinks with a narrower picture. */
export const minWidth = 340;
export const barHeight = 24;

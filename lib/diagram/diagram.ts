// A whiteboard diagram as its author writes it: boxes in rows, and straight arrows between them. `blank` marks the
// parts that its card asks for.

export const clients = ['a', 'b', 'c'] as const;
type Client = (typeof clients)[number];

export type DiagramBox = {
  readonly name: string;
  readonly note?: string;
  /** What this box checks. Every diagram marks its checks in the same way. */
  readonly check?: string;
  /**
   * A client has its colour and its sign, a `lock` has a padlock, and a `store` is a cylinder. A `state` is round, and
   * `words` have no outline.
   */
  readonly look?: Client | 'lock' | 'store' | 'state' | 'words';
  /** Gives a client's colour to a box that is not a client, such as a lock that the client holds. */
  readonly of?: Client;
  /** `where` also hides which box has the check. */
  readonly blank?: 'name' | 'note' | 'check' | 'where';
};

/** Joins boxes or groups that are side by side, or in neighbouring rows with one above the other. */
export type DiagramArrow = {
  readonly from: string;
  readonly to: string;
  readonly step?: number;
  readonly label?: string;
  /** The condition under which the arrow is taken. */
  readonly check?: string;
  /** Why it has no effect. It stops at a bar. */
  readonly fails?: string;
  /** `arrow` also hides its line and its step. */
  readonly blank?: 'label' | 'check' | 'arrow';
};

/** A dashed frame, such as a zone or a transaction. */
export type BoxGroup = { readonly name: string; readonly boxes: readonly string[]; readonly blank?: 'name' };

export type Diagram = {
  /** What it shows, without giving its blank away. */
  readonly title: string;
  /** What to take from it, in one sentence. */
  readonly caption: string;
  /** Keys of boxes from left to right. `.` is an empty place, and `key*2` is twice as wide. A key may span rows. */
  readonly rows: readonly string[];
  /** The boxes of a row touch, like the parts of a time bar. */
  readonly isBar?: true;
  readonly boxes: Readonly<Record<string, DiagramBox>>;
  readonly groups?: Readonly<Record<string, BoxGroup>>;
  /** Arrows between the same two boxes are drawn in this order. */
  readonly arrows: readonly DiagramArrow[];
};

/** A lesson shows the `whole` diagram. A card's `question` leaves the blanks empty, and its `answer` fills them in. */
export type DiagramView = 'whole' | 'question' | 'answer';

/** All that a page needs to show a diagram: the markup, and the same in words. */
export type Drawing = { readonly svg: string; readonly text: string };

export type Figure = Drawing & { readonly caption: string };

export const isClient = (look: DiagramBox['look']): look is Client => clients.some((client) => client === look);

/** Why an arrow fails would give away a check that is asked for. */
export function shownFailure({ boxes }: Diagram, { to, fails }: DiagramArrow, view: DiagramView): string | undefined {
  const blank = view === 'question' ? boxes[to]?.blank : undefined;
  if (fails === undefined || blank === 'where') return undefined;
  return blank === 'check' ? 'refused' : fails;
}

// What each table says about merging its rows.
import 'server-only';
import type { Depth } from '#lib/cards/card.ts';
import type { Owner } from '#lib/node/store/database.ts';
import type { UserRow } from '#lib/node/store/whole-user/rows.ts';

/**
 * Takes what a merge cannot keep, with the `words` that the learner typed in it. An import names it in its report. A
 * guest gets no report, so their words become cards.
 */
export type LeaveOut = (why: string, name: string, words: readonly string[]) => void;

/** `isGuest`: the incoming rows have the ids that browsers know them by. */
export type Context = { readonly isGuest: boolean; readonly level: Depth; readonly omit: LeaveOut };

export type Rule<Of> = {
  /** Rows that agree in these columns are the same thing. Ids are not among them, since an import gives new ones. */
  readonly same: readonly (keyof Of)[];
  /** Picks one whole row, or names every column. With `...own`, the incoming value of a new column would be lost. */
  readonly merged: (own: Of, incoming: Of, context: Context) => Of;
  /** Typed text that `merged` has no place for, and that is kept as drafts. */
  readonly drafts?: (owner: Owner, own: Of, incoming: Of) => Promise<readonly UserRow<'Draft'>[]>;
  /** For tables that the course does not bound. Pages read them whole. */
  readonly quota?: readonly [max: number, things: string];
};

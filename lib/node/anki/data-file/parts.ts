// What a data file is read into: parts that are small enough for one short transaction each.
import { type ProgressKind, progressKinds } from '#lib/cards/import.ts';
import type { CardEvent } from '#lib/cards/schedule/fold.ts';
import type { Memory } from '#lib/cards/schedule/schedule.ts';
import type { FileRow } from './rows.ts';

/** Raise this when a table or column is renamed, removed or changes its meaning. */
export const formatVersion = 1;

/** A longer log takes too long to fold in one go. An import from Anki keeps 1,000 reviews of a card. */
export const maxCardEvents = 1200;

/** The tables whose rows stand for themselves. */
export type RowTable = Exclude<ProgressKind, 'Fit'>;
export const rowTables = Object.keys(progressKinds).filter((table) => table !== 'Fit') as readonly RowTable[];

export type CardLog = {
  readonly cardId: string;
  readonly events: readonly CardEvent[];
  /** The fold of the events where they come from, if it is known. */
  readonly memory: Memory | null;
};

type PartOf<Table, Row> = { readonly table: Table; readonly rows: readonly Row[] };
type PlainTable = RowTable | 'Fit' | 'OwnCard';

/** All cards of a text are in one part. */
export type Part = { [Table in PlainTable]: PartOf<Table, FileRow<Table>> }[PlainTable] | PartOf<'ReviewLog', CardLog>;

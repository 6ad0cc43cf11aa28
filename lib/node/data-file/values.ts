// The plain values of a data file, limited to what both databases can store.
import * as z from 'zod';
import { storable } from '#lib/node/storable.ts';

export const text = (max: number): z.ZodString => z.string().max(max).overwrite(storable);

/** The id of something in the course. */
export const name = text(80).min(1);

export const count = (max: number): z.ZodInt => z.int().min(0).max(max);

/** For a column that older releases lack. */
export const orNull = <Schema extends z.ZodType>(schema: Schema): z.ZodDefault<z.ZodNullable<Schema>> =>
  schema.nullable().default(null);

/** The column's text. */
export const asJson = <Schema extends z.ZodType>(schema: Schema): z.ZodType<string> =>
  schema.transform((value) => JSON.stringify(value));

// The plain values of a data file, limited to what both databases can store.
import { z } from 'zod';

// A database would change half a surrogate pair, and PostgreSQL refuses a zero.
const unstorable = /[\p{Surrogate}\0]/gu;

export const text = (max: number): z.ZodString =>
  z
    .string()
    .max(max)
    .overwrite((given) => given.replace(unstorable, '\uFFFD'));

/** The id of something in the course. */
export const name = text(80).min(1);

export const count = (max: number): z.ZodInt => z.int().min(0).max(max);

/** For a column that older releases lack. */
export const orNull = <Schema extends z.ZodType>(schema: Schema): z.ZodDefault<z.ZodNullable<Schema>> =>
  schema.nullable().default(null);

/** The column's text. */
export const asJson = <Schema extends z.ZodType>(schema: Schema): z.ZodType<string> =>
  schema.transform((value) => JSON.stringify(value));

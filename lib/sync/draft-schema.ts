// The fields of a draft in a request or a data file.
import * as z from 'zod';

const maxDepth = 12;

const isWithin = (depth: number, value: unknown): boolean =>
  Object(value) !== value || (depth > 0 && Object.values(Object(value)).every((one) => isWithin(depth - 1, one)));

/** Writing a deeply nested value would overflow the stack. */
export const isDraftValue = (value: unknown): boolean => value !== null && isWithin(maxDepth, value);

/** Only as JSON.stringify writes it, so that the databases and an export keep it as it is. */
function isJson(text: string): boolean {
  try {
    const value: unknown = JSON.parse(text);
    return isDraftValue(value) && JSON.stringify(value) === text;
  } catch {
    return false;
  }
}

export const draftFields = {
  name: z.string().regex(/^[^\p{Control}\p{Surrogate}]{1,200}$/u),
  writer: z.string().regex(/^[\w-]{1,80}$/),
  // A wrong clock is no reason to refuse a text, and a deletion has to name the same time.
  at: z.int().min(0).max(Date.UTC(9000, 0)),
  value: z.string().refine(isJson).nullable(),
};

// What our own packages carry beyond Anki's format, so that they come back exactly: the Markdown of a note and the
// times of a card to the millisecond. Anki keeps both without showing them. What the learner changes there counts
// instead.
import { createHash } from 'node:crypto';
import * as z from 'zod';

/** The guid of a course card's note is this and the card's id. */
export const courseGuidPrefix = 'fencepost:';

const sourceSchema = z.object({
  front: z.string(),
  back: z.string(),
  tags: z.array(z.string()).readonly(),
  lesson: z.string().nullable(),
  /** The learner's notes, by the `ord` of their card in Anki. */
  notes: z.record(z.string(), z.string()),
});
export type CardSource = z.infer<typeof sourceSchema>;

function parsed<Value>(schema: z.ZodType<Value>, json: string): Value | null {
  try {
    return schema.parse(JSON.parse(json));
  } catch {
    return null;
  }
}

/** Anki normalises Unicode when it imports a note. */
const checksum = (shown: readonly string[]): string =>
  createHash('sha256').update(shown.join('\x1f').normalize()).digest('hex').slice(0, 12);

/** Adds the source as a last field. It is in Base64, because Anki looks for gaps and media in every field. */
export function withSource(shown: readonly string[], source: CardSource): readonly string[] {
  return [...shown, `${checksum(shown)}.${Buffer.from(JSON.stringify(source)).toString('base64')}`];
}

const sourcePattern = /^([0-9a-f]{12})\.(.+)$/;

/** The learner may have added fields after it. */
const sourceFieldOf = (fields: readonly string[]): readonly string[] =>
  sourcePattern.exec(fields.findLast((field) => sourcePattern.test(field)) ?? '') ?? [];

/** What the note was exported with. Null for a note that is not ours. */
export function sourceOf(fields: readonly string[]): CardSource | null {
  const [, , encoded] = sourceFieldOf(fields);
  return encoded ? parsed(sourceSchema, Buffer.from(encoded, 'base64').toString()) : null;
}

/** Whether the note with these `fields` was exported with exactly this Front, Back and Note. */
export const wasExportedAs = (fields: readonly string[], shown: readonly string[]): boolean =>
  sourceFieldOf(fields)[1] === checksum(shown);

type Times = { readonly due: number; readonly lastReview: number | null };
const timesSchema = z.object({ fpDue: z.int(), fpLast: z.int() });

/** For `cd` in a card's data, where Anki allows 100 bytes and keys of 8. */
export const customData = ({ due, lastReview }: Times): string => JSON.stringify({ fpDue: due, fpLast: lastReview });

const hourMs = 3_600_000;

/**
 * Restores the milliseconds of times that were read from Anki's columns, unless the card was reviewed or moved since.
 */
export function withExactTimes<Read extends Times>(read: Read, custom: unknown): Read {
  const exact = typeof custom === 'string' ? parsed(timesSchema, custom) : null;
  if (!exact || read.lastReview === null || Math.abs(exact.fpLast - read.lastReview) >= 1000) return read;
  // After the clocks change, the day begins an hour earlier or later.
  const isSameDay = exact.fpDue >= read.due - hourMs && exact.fpDue < read.due + 25 * hourMs;
  return isSameDay ? { ...read, due: exact.fpDue, lastReview: exact.fpLast } : read;
}

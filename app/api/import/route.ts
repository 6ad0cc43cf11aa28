// Takes a file of cards or a data file as the body. With `?write=true` it is imported, else only previewed.
import * as z from 'zod';
import {
  columnRoles,
  encodings,
  firstRows,
  maxChosenColumns,
  maxMegabytes,
  maxSeparator,
  megabyte,
  noFileThatLarge,
  refused,
} from '#lib/cards/import.ts';
import { importUpload, type Upload } from '#lib/node/server/merge/upload.ts';
import { viewer, viewerOrGuest } from '#lib/node/server/session/viewer.ts';

const keyOf = <Key extends string>(options: Record<Key, string>): z.ZodType<Key, string> =>
  z.enum(Object.keys(options) as Key[]);

const querySchema = z
  .strictObject({
    write: z.stringbool(),
    encoding: keyOf(encodings),
    separator: z
      .string()
      .max(maxSeparator)
      .regex(/^[^"\r\n]+$/),
    firstRow: keyOf(firstRows),
    columns: z
      .string()
      .transform((list) => list.split(','))
      .pipe(z.array(keyOf(columnRoles)).max(maxChosenColumns)),
    name: z.string().max(1000),
    sameQuestion: z.enum(['replace', 'keep']),
  })
  .partial();

const refusal = (status: number, message: string): Response => Response.json(refused(message), { status });

export async function POST(request: Request): Promise<Response> {
  const query = querySchema.safeParse(Object.fromEntries(new URL(request.url).searchParams));
  if (!query.success) return refusal(400, 'The options are not valid. Reload the page.');
  const statedSize = Number(request.headers.get('content-length'));
  if (statedSize > maxMegabytes.data * megabyte) return refusal(413, noFileThatLarge);
  const { write = false, ...chosen } = query.data;
  // A preview makes no guest. No row has an empty id, so a visitor is compared with an empty deck.
  const userId = async (): Promise<string> => (await (write ? viewerOrGuest() : viewer()))?.id ?? '';
  const body = (request.body ?? []) as Upload['body'];
  try {
    const result = await importUpload({
      body,
      statedSize,
      write,
      chosen,
      userId,
      now: Date.now(),
      signal: request.signal,
    });
    return Response.json(result, { status: result.kind === 'report' ? 200 : result.isTooLarge ? 413 : 422 });
  } catch (error) {
    if (request.signal.aborted) return refusal(400, 'The import was stopped.');
    throw error;
  }
}

// Reads the JSON body of a POST. Next limits its size only for server actions.
import 'server-only';
import type * as z from 'zod';

/** Null as soon as the body is too long. */
export async function readBytes({ body }: Request, maxBytes: number): Promise<Buffer<ArrayBuffer> | null> {
  // Leaving a `for await` early would close the connection before the refusal is sent.
  const parts = body?.getReader();
  const chunks: Uint8Array[] = [];
  for (let bytes = 0; bytes <= maxBytes;) {
    const chunk = (await parts?.read())?.value;
    if (!chunk) return Buffer.concat(chunks);
    chunks.push(chunk);
    bytes += chunk.length;
  }
  return null;
}

export const readBody = async (request: Request, maxBytes: number): Promise<string | null> =>
  (await readBytes(request, maxBytes))?.toString() ?? null;

const refusal = (status: number, message: string): Response =>
  Response.json({ kind: 'bad-input', message }, { status });

/** The parsed body, or the response that refuses it. */
export async function postedJson<S extends z.ZodType>(
  request: Request,
  schema: S,
  maxBytes: number,
): Promise<z.output<S> | Response> {
  try {
    const text = await readBody(request, maxBytes);
    return text === null ? refusal(413, `The body is longer than ${maxBytes} bytes.`) : schema.parse(JSON.parse(text));
  } catch {
    return refusal(400, 'The body is not the JSON that this address expects.');
  }
}

import 'server-only';
import { givingWay } from '#lib/node/give-way.ts';

export type BodyPieces = AsyncIterable<Uint8Array | string> | Iterable<Uint8Array>;

/** Makes the next piece only when the network has taken the last. */
export function streamOf(pieces: BodyPieces): ReadableStream<Uint8Array> {
  const iterator = givingWay<Uint8Array | string>(pieces);
  return new ReadableStream({
    async pull(controller): Promise<void> {
      const { done, value } = await iterator.next();
      if (done) controller.close();
      else controller.enqueue(typeof value === 'string' ? Buffer.from(value) : value);
    },
  });
}

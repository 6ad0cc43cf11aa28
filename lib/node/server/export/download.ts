// Sends the viewer a file of their own data.
import 'server-only';
import type { LocalDay } from '#lib/day.ts';
import { givingWay } from '#lib/node/give-way.ts';
import { viewer } from '../session/viewer.ts';
import { learnerDay } from '../session/zone.ts';

type Pieces = AsyncIterable<Uint8Array | string>;

const uncached = { 'Cache-Control': 'private, no-store' };
const contentTypes = { apkg: 'application/octet-stream', json: 'application/json; charset=utf-8' };

/** Makes the next piece only when the network has taken the last. */
function streamOf(pieces: Pieces): ReadableStream<Uint8Array> {
  const iterator = givingWay(pieces);
  return new ReadableStream({
    async pull(controller): Promise<void> {
      const { done, value } = await iterator.next();
      if (done) controller.close();
      else controller.enqueue(typeof value === 'string' ? Buffer.from(value) : value);
    },
  });
}

export async function download(
  extension: keyof typeof contentTypes,
  make: (userId: string, today: LocalDay) => Promise<Pieces>,
): Promise<Response> {
  const who = await viewer();
  if (!who)
    return new Response('Nothing is saved for this browser. Sign in first.\n', { status: 401, headers: uncached });
  const today = await learnerDay(Date.now());
  return new Response(streamOf(await make(who.id, today)), {
    headers: {
      ...uncached,
      'Content-Type': contentTypes[extension],
      'Content-Disposition': `attachment; filename="fencepost-${today.date}.${extension}"`,
    },
  });
}

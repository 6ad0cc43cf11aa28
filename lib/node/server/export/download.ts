// Sends the viewer a file of their own data.
import 'server-only';
import type { LocalDay } from '#lib/day.ts';
import { type BodyPieces, streamOf } from '../request/body-stream.ts';
import { viewer } from '../session/viewer.ts';
import { learnerDay } from '../session/zone.ts';

const uncached = { 'Cache-Control': 'private, no-store' };
const contentTypes = { apkg: 'application/octet-stream', json: 'application/json; charset=utf-8' };

export async function download(
  extension: keyof typeof contentTypes,
  make: (userId: string, today: LocalDay) => Promise<BodyPieces>,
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

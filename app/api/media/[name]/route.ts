// A picture or sound, for its owner only.
import { loadMedia, type MediaFile } from '#lib/node/server/cards/media.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';

export const dynamic = 'force-dynamic';

/** Safari plays a sound only from a server that answers ranges. */
function respond({ type, bytes }: MediaFile, range: string): Response {
  const headers = {
    'Content-Type': type,
    'Accept-Ranges': 'bytes',
    'Cross-Origin-Resource-Policy': 'same-origin',
    // The name is a hash of the bytes. The next person at this browser has another cookie.
    'Cache-Control': 'private, max-age=31536000, immutable',
    Vary: 'Cookie',
  };
  const [, from, to] = range.match(/^bytes=(\d+)-(\d*)$/) ?? [];
  if (!from) return new Response(bytes, { headers: { ...headers, 'Content-Length': `${bytes.length}` } });
  const start = Number(from);
  const part = bytes.subarray(start, to ? Number(to) + 1 : undefined);
  if (part.length === 0)
    return new Response(null, { status: 416, headers: { 'Content-Range': `bytes */${bytes.length}` } });
  const place = `bytes ${start}-${start + part.length - 1}/${bytes.length}`;
  return new Response(part, {
    status: 206,
    headers: { ...headers, 'Content-Length': `${part.length}`, 'Content-Range': place },
  });
}

export async function GET(request: Request, { params }: { params: Promise<{ name: string }> }): Promise<Response> {
  const who = await viewer();
  const file = who && (await loadMedia(who.id, (await params).name));
  if (!file) return new Response(null, { status: 404, headers: { 'Cache-Control': 'no-store' } });
  return respond(file, request.headers.get('range') ?? '');
}

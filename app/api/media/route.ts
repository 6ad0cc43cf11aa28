// Takes a picture for an own card as the body. `?viewerId=` names the user whose page sends it.
import { mediaAddress } from '#lib/cards/import.ts';
import { maxPictureBytes, type PictureResult } from '#lib/cards/picture.ts';
import { mediaName } from '#lib/node/reading/media.ts';
import { extensionOf, mediaTypeOf } from '#lib/node/reading/media-formats.ts';
import { storeFile } from '#lib/node/server/cards/media.ts';
import { readBytes } from '#lib/node/server/request/posted-json.ts';
import { refuseOthers } from '#lib/node/server/session/action.ts';
import { viewer, viewerOrGuest } from '#lib/node/server/session/viewer.ts';

const answer = (status: number, result: PictureResult): Response => Response.json(result, { status });

export async function POST(request: Request): Promise<Response> {
  const viewerId = new URL(request.url).searchParams.get('viewerId');
  const isTooLong = Number(request.headers.get('content-length')) > maxPictureBytes;
  const bytes = isTooLong ? null : await readBytes(request, maxPictureBytes).catch(() => undefined);
  if (!viewerId || bytes === undefined) return answer(400, { kind: 'bad-input' });
  if (bytes === null) return answer(413, { kind: 'too-large' });
  if (!mediaTypeOf(`.${extensionOf(bytes)}`)?.startsWith('image/')) return answer(415, { kind: 'no-picture' });
  const refusal = await refuseOthers({ viewerId }, await viewer());
  if (refusal) return answer(403, refusal);
  const name = mediaName(bytes);
  const fits = await storeFile((await viewerOrGuest()).id, { name, bytes });
  return fits ? answer(200, { kind: 'saved', address: mediaAddress + name }) : answer(422, { kind: 'full' });
}

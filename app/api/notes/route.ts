// Reads and saves one note. A route and not an action, because a note written offline may be sent to a later version of the site.
import { z } from 'zod';
import { canHaveNote, storeNote } from '#lib/node/server/cards/notes.ts';
import { postedJson } from '#lib/node/server/request/posted-json.ts';
import { refuseOthers } from '#lib/node/server/session/action.ts';
import { viewer, viewerOrGuest } from '#lib/node/server/session/viewer.ts';
import { findNotes } from '#lib/node/store/notes.ts';
import { visitorId } from '#lib/sync/operation.ts';

export const dynamic = 'force-dynamic';

const name = z.string().min(1).max(100);
const edit = z.strictObject({
  viewerId: name,
  about: name,
  text: z.string(),
  seen: z.array(z.string()).max(3),
});
const mostBytes = 400_000;

export async function GET(request: Request): Promise<Response> {
  const about = new URL(request.url).searchParams.get('about') ?? '';
  const who = await viewer();
  const [text = ''] = who ? Object.values(await findNotes(who.id, [about])) : [];
  return Response.json({ viewerId: who?.id ?? visitorId, text }, { headers: { 'Cache-Control': 'private, no-store' } });
}

export async function POST(request: Request): Promise<Response> {
  const input = await postedJson(request, edit, mostBytes);
  if (input instanceof Response) return input;
  const who = await viewer();
  const refused = refuseOthers(input, who);
  if (refused) return Response.json(refused);
  if (!(await canHaveNote(who?.id, input.about))) return Response.json({ kind: 'no-such-subject' });
  return Response.json(await storeNote((await viewerOrGuest()).id, input.about, input, Date.now()));
}

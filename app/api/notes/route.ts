// Reads one note. Tabs of older releases also save theirs here.
import * as z from 'zod';
import { findNote, noteSchema, saveNote } from '#lib/node/server/cards/notes.ts';
import { postedJson } from '#lib/node/server/request/posted-json.ts';
import { refuseOthers, wrongUserResponse } from '#lib/node/server/session/action.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { maxBatch, visitorId } from '#lib/sync/operation.ts';

export const dynamic = 'force-dynamic';

const edit = noteSchema.extend({ viewerId: z.string().min(1).max(100) });

export async function GET(request: Request): Promise<Response> {
  const about = new URL(request.url).searchParams.get('about') ?? '';
  const who = await viewer();
  const text = who ? await findNote(who.id, about) : '';
  return Response.json({ viewerId: who?.id ?? visitorId, text }, { headers: { 'Cache-Control': 'private, no-store' } });
}

export async function POST(request: Request): Promise<Response> {
  const input = await postedJson(request, edit, maxBatch.bytes);
  if (input instanceof Response) return input;
  const { viewerId: _, ...note } = input;
  return (await refuseOthers(input, await viewer())) ? wrongUserResponse() : Response.json(await saveNote(note));
}

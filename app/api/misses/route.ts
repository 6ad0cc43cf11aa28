import { randomUUID } from 'node:crypto';
import * as z from 'zod';
import { saveMiss } from '#lib/node/server/cards/save-miss.ts';
import { postedJson } from '#lib/node/server/request/posted-json.ts';

const maxBytes = 1000;

/** For tabs of older releases. */
export async function POST(request: Request): Promise<Response> {
  const miss = await postedJson(request, z.looseObject({}), maxBytes);
  if (miss instanceof Response) return miss;
  const result = await saveMiss(miss, randomUUID(), Date.now());
  return Response.json(result, { status: result.kind === 'no-such-miss' ? 404 : 200 });
}

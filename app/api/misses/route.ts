import { z } from 'zod';
import { postedJson } from '#lib/node/server/posted-json.ts';
import { saveMiss } from './save-miss.ts';

const mostBytes = 1000;

export async function POST(request: Request): Promise<Response> {
  const miss = await postedJson(request, z.looseObject({}), mostBytes);
  if (miss instanceof Response) return miss;
  const result = await saveMiss(miss, crypto.randomUUID(), Date.now());
  return Response.json(result, { status: result.kind === 'no-such-miss' ? 404 : 200 });
}

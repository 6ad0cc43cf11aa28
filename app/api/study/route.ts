import { parse } from 'node:querystring';
import type { PlainRequest } from '#lib/node/server/posted-json.ts';
import { reviewData } from '../../review/review-data.ts';

export const dynamic = 'force-dynamic';

/** The cards for /review with the same query. Never makes a guest. */
export async function GET(request: PlainRequest): Promise<Response> {
  const data = await reviewData(parse(new URL(request.url).search.slice(1)));
  return Response.json(data, { headers: { 'Cache-Control': 'private, no-store' } });
}

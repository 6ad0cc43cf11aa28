import { parse } from 'node:querystring';
import { reviewData } from '#lib/node/server/cards/review/review-data.ts';
import type { PlainRequest } from '#lib/node/server/request/posted-json.ts';

export const dynamic = 'force-dynamic';

/** The cards for /review with the same query. Never makes a guest. */
export async function GET(request: PlainRequest): Promise<Response> {
  const data = await reviewData(parse(new URL(request.url).search.slice(1)));
  return Response.json(data, { headers: { 'Cache-Control': 'private, no-store' } });
}

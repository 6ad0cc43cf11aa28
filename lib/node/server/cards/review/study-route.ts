import 'server-only';
import { parse } from 'node:querystring';
import type { PlainRequest } from '../../request/posted-json.ts';
import { reviewData } from './review-data.ts';

/** GET /api/study: the cards for /review with the same query. Never makes a guest. */
export async function sendStudy(request: PlainRequest): Promise<Response> {
  const data = await reviewData(parse(new URL(request.url).search.slice(1)));
  return Response.json(data, { headers: { 'Cache-Control': 'private, no-store' } });
}

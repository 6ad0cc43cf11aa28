import 'server-only';
import { parse } from 'node:querystring';
import type { ReviewData } from '#lib/cards/review/session-props.ts';
import type { PlainRequest } from '../../request/posted-json.ts';
import { reviewData } from './review-data.ts';

/** GET /api/study: the cards for /review with the same query. Never makes a guest. */
export const sendStudy = (request: PlainRequest): Promise<ReviewData> =>
  reviewData(parse(new URL(request.url).search.slice(1)));

import { parse } from 'node:querystring';
import { reviewData } from '#lib/node/server/cards/review/review-data.ts';
import { jsonRoute } from '#lib/node/server/http/json-route.ts';

/** The cards for /review with the same query. Never makes a guest. */
export const GET = jsonRoute((request) => reviewData(parse(new URL(request.url).search.slice(1))));

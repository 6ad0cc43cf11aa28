// The routes of every review. The front of the server calls them without Next, so they may use only what a PlainRequest has.
import type { DirectRoute, DirectRoutes } from '#lib/node/server/http/direct.ts';
import { POST as saveReviews } from './reviews/route.ts';
import { GET as loadReview } from './study/route.ts';

export const directRoutes: DirectRoutes = new Map<string, DirectRoute>([
  ['POST /api/reviews', saveReviews],
  ['GET /api/study', loadReview],
]);

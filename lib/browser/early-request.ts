// Asks for the cards of a review before the page's scripts have loaded.
import type { ReviewData } from '#lib/cards/review/session-props.ts';

export const timeoutMs = 10_000;

/** Runs in the head of the page, so that the cards load at the same time as the scripts. */
export const reviewScript = `if(location.pathname+location.search==='/review')window.fencepostReview=fetch('/api/study',{signal:AbortSignal.timeout(${timeoutMs})}).then(r=>r.ok?r.json():null).catch(()=>null)`;

/** The script's request, once, and only while it is recent. */
export function takeEarlyRequest(): Promise<ReviewData | null> | undefined {
  const page = window as { fencepostReview?: Promise<ReviewData | null> };
  const request = page.fencepostReview;
  delete page.fencepostReview;
  return performance.now() < timeoutMs ? request : undefined;
}

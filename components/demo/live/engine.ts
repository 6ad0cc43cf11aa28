// All that a live demo loads once it is in sight.
export { liveDemoOf } from '#content/live/index.ts';
export { workAhead } from '#lib/demo/live/ahead.ts';
export { afterPress, play } from '#lib/demo/live/play.ts';
export { withResult } from '#lib/demo/live/results.ts';
export { verdictOf } from '#lib/demo/live/verdict.ts';
export { withSearchWorker } from '../player/search-client.ts';
export { rehearsalOf } from './rehearsal.tsx';

// All that a live demo loads once it is in sight.
export { liveDemoOf } from '#content/live/index.ts';
export { afterPress, play, protectionOf, warmUp } from '#lib/demo/live/play.ts';
export { withSearchWorker } from '../player/search-client.ts';

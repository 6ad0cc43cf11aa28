// Typesets formulas away from the page, which can end a worker that takes too long. The first message means “loaded”.
import { type Job, typeset } from '#lib/cards/typeset.ts';

addEventListener('message', ({ data }: MessageEvent<Job>) => postMessage(typeset(data)));
postMessage(null);

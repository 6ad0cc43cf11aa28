// Runs the searches of an attack in the demos' worker. This file brings the engine, so import it on demand.
import { choicesFromQuery, experimentLink } from '#components/demo/knobs/choices-url.ts';
import { firstTrace } from '#components/demo/player/trace-of.ts';
import type { SearchMessage, SearchRequest } from '#components/demo/search/search-protocol.ts';
import { targetOf } from '#content/attacks.ts';
import { attack } from '#lib/attack/attack.ts';
import type { Design } from '#lib/attack/design.ts';
import type { AttackResult, Broken } from '#lib/attack/result.ts';
import { compile, traceHash, type Verdict } from '#lib/lock/index.ts';

export type Attacked = { readonly result: AttackResult; readonly href: string | null };

export async function runAttack(questionId: string, design: Design, signal: AbortSignal): Promise<Attacked> {
  signal.throwIfAborted();
  const worker = new Worker(new URL('../demo/search/search.worker.ts', import.meta.url));
  try {
    const searches = attack(targetOf(questionId), design);
    let next = searches.next();
    while (!next.done) next = searches.next(await search(worker, next.value, signal));
    const result = next.value;
    return { result, href: result.kind === 'broken' ? addressOf(result.run) : null };
  } finally {
    worker.terminate();
  }
}

function search(worker: Worker, request: SearchRequest, signal: AbortSignal): Promise<Verdict> {
  return new Promise((resolve, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason));
    worker.onerror = reject;
    worker.onmessage = ({ data }: MessageEvent<SearchMessage>) => {
      // After an update of the site, the worker may have a newer engine than the page.
      const isOtherEngine = data.kind === 'begun' && data.hash !== traceHash(firstTrace(compile(request.scenario)));
      if (data.kind === 'failed' || isOtherEngine) reject(new Error('The search could not be run.'));
      if (data.kind === 'verdict') resolve(data.verdict);
    };
    worker.postMessage(request);
  });
}

/** Null if the run has a length that an address does not allow. */
export function addressOf({ choices, property, script }: Broken['run']): string | null {
  const href = experimentLink(choices, property, script);
  const query = Object.fromEntries(new URLSearchParams(href.split('?')[1]));
  return choicesFromQuery(query).kind === 'choices' ? href : null;
}

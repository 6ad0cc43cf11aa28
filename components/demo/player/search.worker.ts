// Searches all schedules of a scenario in a worker, so that the page stays responsive. To stop a search, the page
// terminates the worker.
import type { SearchMessage, SearchRequest } from '#lib/demo/search-protocol.ts';
import { firstTrace } from '#lib/demo/trace-of.ts';
import { boundsOf, compile, explore, propertyById, traceHash, untriggeredFaults } from '#lib/lock/index.ts';

const reportEveryMs = 80;

const tell = (news: SearchMessage) => postMessage(news);

addEventListener('message', ({ data }: MessageEvent<SearchRequest>) => {
  try {
    search(data);
  } catch {
    tell({ kind: 'failed' });
  }
});

function search({ scenario, property }: SearchRequest): void {
  const system = compile(scenario);
  tell({ kind: 'begun', hash: traceHash(firstTrace(system)) });
  const search = explore(system, property, { ...boundsOf(scenario), early: true });
  let told = performance.now();
  let isBroken = false;
  for (;;) {
    const next = search.next();
    if (next.done) {
      tell({ kind: 'verdict', verdict: next.value });
      const isSafe = next.value.kind === 'holds' && propertyById(property)?.kind === 'always';
      tell({ kind: 'room', notes: isSafe ? untriggeredFaults(scenario, property).map(({ text }) => text) : [] });
      return;
    }
    const { early, ...progress } = next.value;
    if (early && !isBroken) tell({ kind: 'early', verdict: early });
    isBroken = early !== undefined;
    if (performance.now() - told < reportEveryMs) continue;
    told = performance.now();
    tell({ kind: 'progress', progress });
  }
}

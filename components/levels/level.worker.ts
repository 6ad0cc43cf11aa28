// Searches the schedules of a level away from the page: to judge a claim that it holds, to find the next move, or to
// judge a repair.
import { adviceFor } from '#lib/levels/judgement.ts';
import type { BreakLevel } from '#lib/levels/level.ts';
import type { LevelMessage, LevelRequest } from '#lib/levels/level-protocol.ts';
import { judgeWith } from '#lib/levels/repair-judgement.ts';
import {
  boundsOf,
  compile,
  explore,
  type PropertyId,
  type Scenario,
  type Verdict,
  verdictWords,
} from '#lib/lock/index.ts';

const reportEveryMs = 80;

const tell = (news: LevelMessage) => postMessage(news);

addEventListener('message', ({ data }: MessageEvent<LevelRequest>) => {
  switch (data.ask) {
    case 'holds':
      return tell(judgeClaim(data.level));
    case 'advice':
      return tell({ kind: 'advice', advice: adviceFor(data.level, data.script) });
    case 'repair':
      return tell({ kind: 'repair', judged: judgeWith(searchAll, data.level, data.picks) });
  }
});

function judgeClaim({ scenario, breaks }: BreakLevel): LevelMessage {
  const verdict = searchAll(scenario, breaks);
  if (verdict.kind === 'violated') return { kind: 'breaks' };
  return { kind: verdict.kind, words: verdictWords(verdict, 'always') };
}

/** Reports its progress while it searches. */
function searchAll(scenario: Scenario, property: PropertyId): Verdict {
  const search = explore(compile(scenario), property, boundsOf(scenario));
  let told = performance.now();
  for (;;) {
    const next = search.next();
    if (next.done) return next.value;
    if (performance.now() - told < reportEveryMs) continue;
    told = performance.now();
    tell({ kind: 'progress', progress: next.value });
  }
}

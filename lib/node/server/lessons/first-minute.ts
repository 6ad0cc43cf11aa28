import 'server-only';
import { rushRuns } from '#content/live/rush.ts';
import type { Card } from '#lib/cards/card.ts';
import type { LiveRun } from '#lib/demo/live/live-demo.ts';
import { cardById } from '#lib/node/course/cards.ts';
import { builtValue } from '#lib/node/course/mdx/built.ts';

const firstCards = ['seat-14a-race', 'recall-ttl-too-short', 'recall-fencing-token'];

/** The story of the 47 tickets, for home and for its own page. The server computes its runs, so it needs no engine. */
export function firstMinuteProps(): { readonly cards: readonly Card[]; readonly runs: readonly LiveRun[] } {
  return builtValue('home', 'story') ?? { cards: firstCards.flatMap((id) => cardById(id) ?? []), runs: rushRuns() };
}

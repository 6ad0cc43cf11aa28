// The story of an attack's run, in the words of its question.
import type { NodeId, StoryWords, Trace } from '#lib/lock/index.ts';
import { layOut } from '#lib/story/still/layout.ts';
import type { Story } from '#lib/story/story.ts';
import type { AttackFinding } from './wording.ts';

export function storyOfAttack(finding: AttackFinding, trace: Trace, clients: readonly NodeId[]): Story {
  const { story, target, threat, choices, property, holds } = finding;
  const words: StoryWords = {
    client: target.actor,
    store: target.resource,
    writes: target.writes,
    lateClock: threat === 'slow-clock',
    ...((threat === 'overrun' || threat === 'long-hold' || threat === 'slow-renewal') && { busy: 'works for' }),
  };
  // Each process has a mutex of its own, which holds nothing for the other.
  const events = choices.lock === 'mutex' ? { ...story, leases: [] } : story;
  // The search ends a run with the step that breaks the guarantee.
  const broken = holds ? [] : [{ property, step: trace.steps.length - 1 }];
  return layOut({ trace, events, clients, choices, broken, words, msPerSecond: 1000 });
}

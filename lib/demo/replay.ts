// The story of a demo's run, cut into steps of one sentence each. Plain JSON, so a lesson plays it without the engine.
import type { Scenario } from '#lib/lock/index.ts';
import type { Story } from '#lib/story/story.ts';

/** `until` is the share of the picture that shows with the sentence. */
type ReplayStep = { readonly words: string; readonly until: number };

export type Replay = { readonly title: string; readonly picture: Story; readonly steps: readonly ReplayStep[] };

/** Half the width of an arrow's head or a fault's mark, as a share of the picture. */
const markReach = 0.02;

/** A bar begins at its sentence, so each step draws up to the next one. The last says the demo's point. */
export function replayOf({ title, point }: Scenario, picture: Story): Replay {
  const steps = picture.captions.map(({ at, words }) => {
    const next = picture.captions.find((one) => one.at > at)?.at ?? 1;
    return { words, until: Math.ceil(1000 * Math.max((at + next) / 2, next - markReach)) / 1000 };
  });
  return { title, picture, steps: [...steps, { words: point, until: 1 }] };
}

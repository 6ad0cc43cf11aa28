// A demo as a chapter tells it. The run stays the same, and only its words change.
import type { Scenario } from '#lib/lock/index.ts';
import type { SceneWords } from '#lib/story/run.ts';

export type Scene = Partial<Pick<Scenario, 'title' | 'point'>> & {
  readonly words: SceneWords;
};

export function inScene(scenario: Scenario, { words, ...told }: Scene): Scenario {
  return { ...scenario, ...told, words: { ...scenario.words, ...words }, groups: {} };
}

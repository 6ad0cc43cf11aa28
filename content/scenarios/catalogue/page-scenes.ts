// A demo's own page continues the scene of the chapter that leads to it.
import type { Scene } from '#lib/demo/scene.ts';
import type { Scenario } from '#lib/lock/index.ts';
import { scenes, seat, statement } from './scenes.ts';

/** Demos that belong to a chapter's example, although the chapter has no scene for them. */
const otherScenes: Readonly<Record<string, Scene>> = {
  'seat-14a-locked-two': { words: seat },
  'pause-fence-writes': { words: statement },
};

/** The clients keep their ids, since a link contains a hash of its run. */
export function asToldOnItsPage(scenario: Scenario): Scenario {
  const { id, lesson, point, words } = scenario;
  const scene = [scenes[lesson], ...Object.values(scenes), otherScenes].find((told) => told?.[id])?.[id];
  return scene ? { ...scenario, point: scene.point ?? point, words: { ...words, ...scene.words } } : scenario;
}

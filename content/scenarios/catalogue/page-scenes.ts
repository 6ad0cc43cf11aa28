// A demo's own page continues the scene of the chapter that leads to it.
import type { Scene } from '#lib/demo/scene.ts';
import { lessonTokens } from '#lib/demo/wording.ts';
import type { Scenario } from '#lib/lock/index.ts';
import { scenes, seat, statement } from './scenes.ts';

/** Demos that belong to a chapter's example, although the chapter has no scene for them. */
const otherScenes: Readonly<Record<string, Scene>> = {
  'seat-14a-locked-two': { words: seat },
  'seat-14a-fenced': { words: seat },
  'pause-fence-writes': { words: statement },
  'two-pauses-fence-writes': { words: statement },
  'pause-fence-seal': { words: statement },
};

/** The clients keep their ids, since a link contains a hash of its run. */
export function asToldOnItsPage(scenario: Scenario): Scenario {
  const { id, lesson, point, words, resource } = scenario;
  const scene = [scenes[lesson], ...Object.values(scenes), otherScenes].find((told) => told?.[id])?.[id];
  // Epochs, and tokens that a lesson's picture already shows, keep their numbers.
  const tokens = resource === 'none' && !words?.token && lessonTokens;
  return { ...scenario, point: scene?.point ?? point, words: { ...tokens, ...words, ...scene?.words } };
}

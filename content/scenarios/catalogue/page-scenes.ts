// A demo's own page continues the scene of the chapter that leads to it.
import type { Scene } from '#lib/demo/scene.ts';
import { lessonTokens } from '#lib/demo/wording.ts';
import type { Scenario } from '#lib/lock/index.ts';
import type { SceneWords } from '#lib/story/run.ts';
import { report, scenes, seat, statement } from './scenes.ts';

const accounts: SceneWords = {
  store: 'the accounts',
  writes: 'moves the money',
  tally: ['no transfer', '1 transfer', '2 transfers'],
  keys: { alice: 'Ann', bob: 'Ben' },
};

/** Demos that belong to a chapter's example, although the chapter has no scene for them. */
const otherScenes: Readonly<Record<string, Scene>> = {
  'seat-14a-locked-two': { words: seat },
  'seat-14a-fenced': { words: seat },
  'wallet-deadlock': { words: accounts },
  'deadlock-detected': { words: accounts },
  'deadlock-undetected': { words: accounts },
  'long-ttl': { words: report },
  'redlock-clock-jump': { words: statement },
  'broken-by-hand': { words: statement },
  'pause-fence-writes': { words: statement },
  'two-pauses-fence-writes': { words: statement },
  'pause-fence-seal': { words: statement },
};

/** Several lessons tell these. The page follows the one whose picture leads to it. */
const firstScenes: Readonly<Record<string, Scene>> = { 'failover-forgets': { words: statement } };

export function asToldOnItsPage(scenario: Scenario): Scenario {
  const { id, lesson, point, words, resource } = scenario;
  const scene = [firstScenes, scenes[lesson], ...Object.values(scenes), otherScenes].find((told) => told?.[id])?.[id];
  // Epochs, and tokens that a lesson's picture already shows, keep their numbers.
  const tokens = resource === 'none' && !words?.token && lessonTokens;
  return { ...scenario, point: scene?.point ?? point, words: { ...tokens, ...words, ...scene?.words } };
}

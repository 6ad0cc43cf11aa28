import { asToldIn } from '#content/scenarios/catalogue/scenes.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import { storyOf } from '#lib/demo/story.ts';
import { makeMemo } from '#lib/memo.ts';
import { replayOf, type TitledReplay } from '#lib/story/replay.ts';

/** React sends an object once, however often a page uses it. */
const replays = makeMemo<TitledReplay>();

/** A demo's run in the scene of a lesson. An unknown demo stops the build. */
export function replayIn(lesson: string, id: string): TitledReplay {
  const demo = scenarioById(id);
  if (!demo) throw new Error(`${lesson} names the scenario “${id}”, and there is none`);
  const scenario = asToldIn(lesson, demo);
  return replays(`${lesson} ${id}`, () => ({
    title: scenario.title,
    ...replayOf(storyOf(scenario).picture, scenario.point),
  }));
}

// The picture of a run up to its cursor: a story, or a crowd if the clients are too many for lanes.
import { type ReactNode, useMemo } from 'react';
import { Crowd } from '#components/story/crowd-picture.tsx';
import { StoryPicture } from '#components/story/story-picture.tsx';
import { isCrowd, storyAt } from '#lib/demo/story.ts';
import type { System, Trace } from '#lib/lock/index.ts';
import { crowdOf } from '#lib/story/crowd.ts';

type Props = {
  readonly system: System;
  readonly trace: Trace;
  readonly cursor: number;
  /** Is the cursor at the end of the run? */
  readonly over: boolean;
  readonly label: string;
  /** Draws and names the messages in flight. */
  readonly withMessages?: boolean;
};

export function RunPicture(props: Props): ReactNode {
  const { system, trace, cursor, over, label, withMessages = true } = props;
  const { scenario } = system;
  const crowd = useMemo(() => (isCrowd(scenario) ? crowdOf(trace, scenario) : null), [trace, scenario]);
  const story = useMemo(
    () => (crowd ? null : storyAt(system, { trace, cursor }, { isOver: over, withMessages })),
    [crowd, system, trace, cursor, over, withMessages],
  );
  if (story) return <StoryPicture story={story} label={label} />;
  return crowd && <Crowd picture={crowd} cursor={cursor} label={label} />;
}

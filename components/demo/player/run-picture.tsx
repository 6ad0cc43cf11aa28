// The picture of a run up to its cursor.
import { type ReactNode, useMemo } from 'react';
import { StoryPicture } from '#components/story/story-picture.tsx';
import { SoldTickets } from '#components/story/tickets.tsx';
import { isCrowd, storyAt } from '#lib/demo/story.ts';
import type { System, Trace } from '#lib/lock/index.ts';
import { rushAt } from '#lib/story/rush.ts';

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
  const { picture, tickets } = useMemo(
    () =>
      isCrowd(system.scenario)
        ? rushAt(system.scenario, trace, cursor)
        : { picture: storyAt(system, { trace, cursor }, { isOver: over, withMessages }), tickets: null },
    [system, trace, cursor, over, withMessages],
  );
  return (
    <>
      {tickets && <SoldTickets {...tickets} />}
      <StoryPicture story={picture} label={label} />
    </>
  );
}

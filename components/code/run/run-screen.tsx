// A run that breaks the code: the picture with its transport bar, and the line that each client is on.
import { type ReactNode, useMemo, useState } from 'react';
import { ReplayPlayer } from '#components/story/replay-player.tsx';
import { Actions, Heading, MainButton } from '#components/ui/screen.tsx';
import type { ViolatedFinding } from '#lib/code/question.ts';
import { guaranteeWords } from '#lib/code/verdict/guarantee-words.ts';
import type { Lines } from '../listing/tokens.ts';
import { RunningCode } from './running-code.tsx';

type Props = {
  readonly violation: ViolatedFinding;
  readonly lines: Lines;
  /** The button that leaves the run. */
  readonly leave: { readonly label: string; readonly onClick: () => void };
};

export function RunScreen({ violation: { guarantee, run }, lines, leave }: Props): ReactNode {
  const replay = useMemo(() => ({ picture: run.story, steps: run.frames }), [run]);
  const [at, seek] = useState(run.frames.length - 1);
  return (
    <>
      <Heading isLong>{guaranteeWords[guarantee].broken}</Heading>
      <div className="mt-3 grid grow grid-cols-1 grid-rows-[auto_minmax(10rem,1fr)] gap-x-12 gap-y-1 lg:grid-cols-2 lg:grid-rows-1">
        <ReplayPlayer {...{ replay, at, seek }} isAlone />
        <RunningCode lines={lines} frame={run.frames[at]} />
      </div>
      <Actions>
        <MainButton onClick={leave.onClick}>{leave.label}</MainButton>
      </Actions>
    </>
  );
}

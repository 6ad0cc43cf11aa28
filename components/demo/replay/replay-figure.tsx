'use client';
// A run in a lesson. It opens finished, and plays when the reader asks.
import { type ReactNode, useState } from 'react';
import { ReplayPlayer } from '#components/story/replay-player.tsx';
import type { Replay } from '#lib/story/replay.ts';

export function ReplayFigure({ replay }: { readonly replay: Replay }): ReactNode {
  const [at, seek] = useState(replay.steps.length - 1);
  return (
    <figure className="max-w-[44rem] break-inside-avoid pb-1 font-sans text-base leading-normal">
      <ReplayPlayer {...{ replay, at, seek }} />
    </figure>
  );
}

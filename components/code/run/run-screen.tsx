// Steps through a run that breaks the code: the picture, the line that each client is on, and one sentence.
import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { StepSentence } from '#components/story/step-sentence.tsx';
import { StoryPicture } from '#components/story/story-picture.tsx';
import { Button } from '#components/ui/button.tsx';
import { Heading } from '#components/ui/screen.tsx';
import { isShortcut, keyOf } from '#components/ui/shortcut.ts';
import type { ViolatedFinding } from '#lib/code/question.ts';
import { guaranteeWords } from '#lib/code/verdict/guarantee-words.ts';
import { listen } from '#lib/listen.ts';
import type { Lines } from '../listing/tokens.ts';
import { RunningCode } from './running-code.tsx';

type Props = {
  readonly violation: ViolatedFinding;
  readonly lines: Lines;
  /** The button that leaves the run. */
  readonly leave: { readonly label: string; readonly onClick: () => void };
};

function useStep(last: number): readonly [number, (by: number) => void] {
  const [at, setAt] = useState(0);
  const move = (by: number): void => setAt((now) => Math.max(0, Math.min(last, now + by)));
  // A key that is pressed as soon as the run shows must count.
  useLayoutEffect(() => {
    function press(event: KeyboardEvent): void {
      const by = { ArrowLeft: -1, ArrowRight: 1 }[keyOf(event)];
      if (!by || event.shiftKey || !isShortcut(event)) return;
      event.preventDefault();
      move(by);
    }
    return listen(window, 'keydown', press);
  });
  return [at, move];
}

export function RunScreen({ violation: { guarantee, run }, lines, leave }: Props): ReactNode {
  const last = run.frames.length - 1;
  const [at, move] = useStep(last);
  const isOver = at >= last;
  const buttons = useRef<HTMLDivElement>(null);
  // In a low window the heading gives way, so that the code, the sentence and the buttons show together.
  useEffect(() => {
    buttons.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <>
      <Heading isLong>{guaranteeWords[guarantee].broken}</Heading>
      <div className="mt-3 grid grow grid-rows-[auto_minmax(10rem,1fr)_auto] gap-x-12 max-sm:min-h-[calc(100svh-8.5rem)] lg:grid-cols-2 lg:grid-rows-[auto_1fr]">
        <StoryPicture story={run.story} until={run.frames[at]?.until} />
        <RunningCode lines={lines} frame={run.frames[at]} />
        <div className="min-w-0 pt-2">
          <StepSentence steps={run.frames} at={at} isBroken />
          <div ref={buttons} className="flex items-center gap-2 py-2">
            <Button aria-disabled={at === 0} className="min-h-13" onClick={() => move(-1)}>
              Back
            </Button>
            <Button
              variant={isOver ? 'quiet' : 'primary'}
              aria-disabled={isOver}
              data-enter={isOver ? undefined : ''}
              className="min-h-13 grow sm:max-w-44"
              onClick={() => move(1)}
            >
              Next
              <span className="text-sm font-normal tabular-nums">
                {at + 1}/{last + 1}
              </span>
            </Button>
            <Button
              variant={isOver ? 'primary' : 'quiet'}
              data-enter={isOver ? '' : undefined}
              className="min-h-13 w-28 px-0!"
              onClick={leave.onClick}
            >
              {leave.label}
            </Button>
          </div>
        </div>
      </div>
    </>
  );
}

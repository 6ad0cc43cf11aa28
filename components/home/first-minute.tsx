'use client';
// A newcomer's first minute: a race, a lock, a lock that ends too early, and a fencing token. Then three cards to keep.
// The race is drawn when the page opens; the later runs play.
import Link from 'next/link';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { Crowd, Tally } from '#components/story/crowd-picture.tsx';
import { StoryPicture } from '#components/story/story-picture.tsx';
import { Button } from '#components/ui/button.tsx';
import type { DemoStory } from '#lib/demo/story.ts';
import type { Story } from '#lib/story/story.ts';
import { StarterCards } from './starter-cards.tsx';
import { useStoryPlayer } from './use-player.ts';

type Step = { readonly title: string; readonly end: string; readonly next: string };

const steps: readonly Step[] = [
  {
    title: 'Seat 14A, without a lock',
    end: 'All 47 saw it free before the first one sold it.',
    next: 'Put a lock on it',
  },
  {
    title: 'The same rush, with a lock',
    end: 'Only one request got the lock.',
    next: 'Now pause the lock’s holder',
  },
  {
    title: 'The holder is paused',
    end: 'The lock’s time limit, its TTL, ran out while A was frozen, and A did not notice.',
    next: 'Refuse the second ticket',
  },
  {
    title: 'The store checks a token',
    end: 'The store had seen fencing token 2, so it refused token 1.',
    next: 'Remember it for the interview',
  },
];

export function FirstMinute({
  stories,
  ...keeping
}: { stories: readonly DemoStory[] } & Omit<Parameters<typeof StarterCards>[0], 'again'>): ReactNode {
  const [at, setAt] = useState(0);
  const heading = useRef<HTMLHeadingElement>(null);
  const moved = useRef(false);
  useEffect(() => {
    if (moved.current) heading.current?.focus();
    moved.current = at >= 0;
  }, [at]);
  const step = steps[at];
  const story = stories[at];
  return (
    <section aria-label="The first minute">
      <h2
        ref={heading}
        tabIndex={-1}
        className="flex scroll-mt-4 items-baseline justify-between font-[600] outline-none sm:text-lg"
      >
        {step ? step.title : 'Three cards to keep'}
        <span className="text-sm font-normal whitespace-nowrap text-muted">
          {at + 1} of {steps.length + 1}
        </span>
      </h2>
      {step && story ? (
        <Run key={story.id} story={story} step={step} at={at} go={setAt} />
      ) : (
        <StarterCards {...keeping} again={() => setAt(0)} />
      )}
    </section>
  );
}

type RunProps = { story: DemoStory; step: Step; at: number; go: (to: number) => void };

function Run({ story, step, at, go }: RunProps): ReactNode {
  const { cursor, words, running, ended, press } = useStoryPlayer(story, at === 0);
  const box = useRef<HTMLDivElement>(null);
  const label = `${story.title.split(',')[0]}: ${ended ? 'the whole run' : 'the run so far'}`;
  // The button that led to this step also starts its run. On a phone the picture can reach below the screen.
  const startsItself = useRef(at > 0);
  useEffect(() => {
    if (!startsItself.current) return;
    startsItself.current = false;
    press();
    box.current?.scrollIntoView({ block: 'nearest' });
  }, [press]);
  return (
    <div ref={box} className="scroll-my-3">
      {story.kind === 'crowd' ? (
        <Crowd picture={story.picture} cursor={cursor} label={label} />
      ) : (
        <TwoRequests story={story.picture} until={cursor} label={label} />
      )}
      <p role="status" className={`mt-2 text-[0.9375rem]/snug ${story.kind === 'crowd' ? 'min-h-5' : 'min-h-11'}`}>
        {ended ? step.end : words}
      </p>
      {/* A form, because React keeps a submission made before hydration and then calls `action`. */}
      <form action={() => go(at + 1)} className="mt-2">
        <Button type="submit" variant={at > 0 && ended ? 'primary' : 'quiet'} className="min-h-12 max-sm:w-full">
          {step.next}
        </Button>
      </form>
      <p className="flex items-center gap-x-5 text-sm text-muted *:inline-flex *:min-h-11 *:items-center *:text-muted *:underline">
        {at > 0 && (
          <button type="button" onClick={() => go(at - 1)}>
            Back
          </button>
        )}
        <button type="button" onClick={press}>
          {running ? 'Stop' : 'Play'}
        </button>
        <Link href={`/demos/${story.id}`} prefetch={false}>
          Open this demo
        </Link>
      </p>
    </div>
  );
}

function TwoRequests({ story, until, label }: { story: Story; until: number; label: string }): ReactNode {
  const tickets = story.arrows.filter(({ kind, to }) => kind === 'write' && to.x <= until).length;
  return (
    <>
      <Tally before="2 requests, one lock," tickets={tickets} isOver={until === 1} />
      <div className="mt-3">
        <StoryPicture story={story} until={until} label={label} />
      </div>
    </>
  );
}

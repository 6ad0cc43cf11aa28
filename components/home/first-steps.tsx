'use client';
// The steps of the first minute. Each opens before its run begins, so that it gives nothing away.
import Link from 'next/link';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { Crowd, Tally } from '#components/story/crowd-picture.tsx';
import { StoryPicture } from '#components/story/story-picture.tsx';
import { AimedLink } from '#components/ui/aimed-link.tsx';
import { Button, buttonClass } from '#components/ui/button.tsx';
import type { DemoStory } from '#lib/demo/story.ts';
import type { Story } from '#lib/story/story.ts';
import { KeepThree } from './keep-three.tsx';
import { useStoryPlayer } from './use-player.ts';

type Step = { readonly title: string; readonly text?: string; readonly end: string; readonly next: string };

const steps: readonly Step[] = [
  {
    title: 'One seat, 47 requests, no lock',
    text: 'Each request checks whether seat 14A is free, and then sells it.',
    end: 'All 47 saw it free before the first ticket was sold.',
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

export function FirstSteps({
  stories,
  ...keeping
}: { stories: readonly DemoStory[] } & Omit<Parameters<typeof KeepThree>[0], 'again'>) {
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
      <div className="max-w-[44rem]">
        <h2 ref={heading} tabIndex={-1} className="scroll-mt-4 font-serif text-2xl font-[620] outline-none">
          {step ? step.title : 'Three cards to keep'}
          <span className="ml-3 font-sans text-sm font-normal whitespace-nowrap text-muted">
            {at + 1} of {steps.length + 1}
          </span>
        </h2>
        {step?.text && <p className="mt-1.5">{step.text}</p>}
      </div>
      {step && story ? (
        <Run key={story.id} story={story} step={step} at={at} go={setAt} />
      ) : (
        <KeepThree {...keeping} again={() => setAt(0)} />
      )}
    </section>
  );
}

function Run({ story, step, at, go }: { story: DemoStory; step: Step; at: number; go: (to: number) => void }) {
  const { cursor, words, begun, running, ended, press } = useStoryPlayer(story);
  const box = useRef<HTMLDivElement>(null);
  const label = `${story.title.split(',')[0]}: ${ended ? 'the whole run' : begun ? 'the run so far' : 'before the run'}`;
  const start = () => {
    press();
    // On a phone the picture can reach below the screen.
    const still = matchMedia('(prefers-reduced-motion: reduce)').matches;
    box.current?.scrollIntoView({ block: 'nearest', behavior: still ? 'auto' : 'smooth' });
  };
  // The button that led to this step also starts its run. With reduced motion only the end would show, so the reader
  // starts it.
  const startsItself = useRef(at > 0);
  useEffect(() => {
    if (startsItself.current && !matchMedia('(prefers-reduced-motion: reduce)').matches) press();
    startsItself.current = false;
  }, [press]);
  return (
    <div ref={box} className="mt-4 scroll-my-3">
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
        {/* A form, because React keeps a submission made before hydration and then calls `action`. */}
        <form
          className="contents"
          action={start}
          onSubmit={(event) => {
            event.preventDefault();
            start();
          }}
        >
          <Button type="submit" variant={ended || running ? 'quiet' : 'primary'} className="min-w-22">
            {running ? 'Stop' : 'Run'}
          </Button>
        </form>
        <Button variant={ended ? 'primary' : 'quiet'} onClick={() => go(at + 1)}>
          {step.next}
        </Button>
        {at > 0 && (
          <Button variant="plain" className="px-0! max-sm:hidden" onClick={() => go(at - 1)}>
            Back
          </Button>
        )}
      </div>
      <div className="mt-4">
        {story.kind === 'crowd' ? (
          <Crowd picture={story.picture} cursor={cursor} label={label} isSimple />
        ) : (
          <TwoRequests story={story.picture} until={cursor} label={label} />
        )}
      </div>
      <p role="status" className="mt-3 min-h-12 sm:min-h-6">
        {ended ? step.end : words}
      </p>
      <p className="mt-2 flex flex-wrap items-center gap-x-6">
        {(ended || at > 0) && (
          <AimedLink href="/plan" className={buttonClass()}>
            When is your interview?
          </AimedLink>
        )}
        <Link
          href={`/demos/${story.id}`}
          prefetch={false}
          className="inline-flex min-h-11 items-center text-sm text-muted"
        >
          See every message of this run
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

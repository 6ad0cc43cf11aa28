'use client';
// A newcomer's first minute: a race, a lock, a lock that ends too early, and a fencing token. Then three cards to keep.
// The race is drawn when the page opens; the later runs play.
import { type ComponentProps, type ReactNode, useEffect, useRef, useState } from 'react';
import { Stage } from '#components/demo/live/stage.tsx';
import { replayStartOf, useClock } from '#components/demo/live/use-clock.ts';
import { SeatAndTickets, TicketCount } from '#components/story/tickets.tsx';
import { Button } from '#components/ui/button.tsx';
import type { LiveRun } from '#lib/demo/live/live-demo.ts';
import { frameSizes } from '#lib/story/clock/grid.ts';
import { latestAt } from '#lib/story/clock/timeline.ts';
import { StarterCards } from './starter-cards.tsx';

/** What follows each run. */
const nextSteps = [
  'Put a lock on it',
  'Now freeze the holder',
  'Refuse the second ticket',
  'Remember it for the interview',
];

/** Whether its button is the page's main one: `later` means from the second step on. */
type Props = { readonly runs: readonly LiveRun[]; readonly leads: 'always' | 'later' | 'never' } & Omit<
  ComponentProps<typeof StarterCards>,
  'again'
>;

const soldAt = ({ statuses }: LiveRun, now: number): number => latestAt(statuses, now)?.stake.tickets ?? 0;

export function FirstMinute({ runs, leads, ...keeping }: Props): ReactNode {
  const [at, setAt] = useState(0);
  const section = useRef<HTMLElement>(null);
  const moved = useRef(false);
  useEffect(() => {
    if (moved.current) {
      section.current?.querySelector('h2')?.focus({ preventScroll: true });
      // On a phone the picture can reach below the screen.
      section.current?.scrollIntoView({ block: 'nearest' });
    }
    moved.current = at >= 0;
  }, [at]);
  return (
    <section ref={section} aria-label="The first minute" className={`scroll-my-3 ${at === 0 ? 'first-run' : ''}`}>
      {at < runs.length ? (
        <Run key={at} runs={runs} leads={leads} at={at} go={setAt} />
      ) : (
        <>
          <Heading at={at}>Three cards to keep</Heading>
          <StarterCards {...keeping} again={() => setAt(0)} />
        </>
      )}
    </section>
  );
}

function Heading({ at, children }: { at: number; children: ReactNode }): ReactNode {
  return (
    <h2 tabIndex={-1} className="flex items-baseline justify-between font-[600] outline-none sm:text-lg">
      {children}{' '}
      <span className="text-sm font-normal whitespace-nowrap text-muted">
        {at + 1} of {nextSteps.length + 1}
      </span>
    </h2>
  );
}

function Run({ runs, leads, at, go }: Pick<Props, 'runs' | 'leads'> & { at: number; go(to: number): void }): ReactNode {
  const run = runs[at]!;
  const { timeline } = run;
  const clock = useClock(timeline, 'fast', at === 0 ? timeline.end : replayStartOf(timeline));
  const sold = soldAt(run, clock.now);
  const isLeading = leads === 'always' || (leads === 'later' && at > 0);
  return (
    <>
      <Heading at={at}>
        <TicketCount sold={sold} />
      </Heading>
      <SeatAndTickets sold={sold} buyers={soldAt(runs[0]!, Number.POSITIVE_INFINITY)} />
      <Stage timeline={timeline} clock={clock} size={frameSizes.low} />
      {/* A form, because React keeps a submission made before hydration and then calls `action`. */}
      <form action={() => go(at + 1)} className="flex gap-4 sm:mt-3">
        <Button
          type="submit"
          variant={isLeading && clock.now >= timeline.end ? 'primary' : 'quiet'}
          className="max-sm:flex-1 sm:min-h-12"
        >
          {nextSteps[at]}
        </Button>
        {at > 0 && (
          <Button variant="plain" className="px-2! text-muted!" onClick={() => go(at - 1)}>
            Previous
          </Button>
        )}
      </form>
    </>
  );
}

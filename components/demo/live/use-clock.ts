// Plays a timeline in ticks. Out of sight, in a hidden tab and with reduced motion, it sets no timer.
import { type RefObject, useCallback, useEffect, useRef, useState } from 'react';
import { useMedia } from '#components/ui/use-media.ts';
import type { Ms } from '#lib/lock/index.ts';
import { nextTick, type Pace } from '#lib/story/clock/pace.ts';
import type { Timeline } from '#lib/story/clock/timeline.ts';

export type Clock = {
  /** For the element that must be in sight. */
  readonly stage: RefObject<HTMLDivElement | null>;
  readonly now: Ms;
  readonly glideMs: Ms;
  readonly isPlaying: boolean;
  readonly isInSight: boolean;
  /** The reader prefers reduced motion. */
  readonly isStill: boolean;
  go(to: Ms, plays: boolean): void;
};

const reducedMotion = '(prefers-reduced-motion: reduce)';

/** Where a replay begins. With reduced motion, that is its result. */
export const replayStartOf = ({ end }: Timeline): Ms => (matchMedia(reducedMotion).matches ? end : 0);

const maxGlide: Ms = 700;
const minShareInSight = 0.7;

function useSight(element: RefObject<Element | null>): boolean {
  const [isInSight, setInSight] = useState(false);
  useEffect(() => {
    let share = 0;
    const update = (): void => setInSight(share >= minShareInSight && !document.hidden);
    const observer = new IntersectionObserver(
      (entries) => {
        share = entries.at(-1)?.intersectionRatio ?? 0;
        update();
      },
      { threshold: minShareInSight },
    );
    if (element.current) observer.observe(element.current);
    document.addEventListener('visibilitychange', update);
    return () => {
      observer.disconnect();
      document.removeEventListener('visibilitychange', update);
    };
  }, [element]);
  return isInSight;
}

export function useClock(timeline: Timeline, paceAt: (now: Ms) => Pace, opensAt: Ms = 0): Clock {
  const stage = useRef<HTMLDivElement>(null);
  const [place, setPlace] = useState({ at: opensAt, plays: true, hasJumped: true });
  const isInSight = useSight(stage);
  const isStill = useMedia(reducedMotion);
  const now = Math.min(place.at, timeline.end);
  const isPlaying = place.plays && !isStill && now < timeline.end;
  const { at, after } = nextTick(timeline, now, paceAt(now));
  useEffect(() => {
    if (!isPlaying || !isInSight) return;
    const timer = setTimeout(
      () => setPlace((last) => (last === place ? { at, plays: true, hasJumped: false } : last)),
      after,
    );
    return () => clearTimeout(timer);
  }, [isPlaying, isInSight, place, at, after]);
  const go = useCallback((to: Ms, plays: boolean) => setPlace({ at: to, plays, hasJumped: true }), []);
  return { stage, now, glideMs: place.hasJumped ? 0 : Math.min(after, maxGlide), isPlaying, isInSight, isStill, go };
}

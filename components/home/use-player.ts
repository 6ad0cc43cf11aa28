// Plays a run of the home page. A crowd is an animation of many short frames. With two clients, each frame has a
// caption to read.
import { useCallback, useEffect, useMemo, useState } from 'react';
import type { DemoStory } from '#lib/demo/story.ts';

/** `cursor` is how far the picture is drawn: a number of steps for a crowd, a share of the width for lanes. */
type Frame = { readonly cursor: number; readonly words: string };

const crowdFrames = 75;
/** Draws a little further than the mark, so that it can be seen. */
const past = 0.03;

export function framesOf(story: DemoStory): readonly Frame[] {
  if (story.kind === 'crowd') {
    const { steps } = story.picture;
    return [...Array(crowdFrames + 1).keys()].map((frame) => {
      return { cursor: Math.round((steps * frame) / crowdFrames), words: '' };
    });
  }
  const { captions } = story.picture;
  const captioned = captions.map(({ at, words }) => ({ cursor: Math.min(1, at + past), words }));
  return [{ cursor: 0, words: '' }, ...captioned, { cursor: 1, words: '' }];
}

const crowdFrameMs = 35;
/** At 230 words a minute. */
const readingMs = (words: string) => Math.max(1000, 60 * words.length);

type StoryPlayer = Frame & { readonly running: boolean; readonly ended: boolean; readonly press: () => void };

/** Apart from the player of demos, whose steps are those of the engine. */
export function useStoryPlayer(story: DemoStory, opensAtEnd: boolean): StoryPlayer {
  const frames = useMemo(() => framesOf(story), [story]);
  const last = frames.length - 1;
  const [{ frame, running }, setState] = useState({ frame: opensAtEnd ? last : 0, running: false });
  const { cursor, words } = frames[frame]!;
  useEffect(() => {
    if (!running) return;
    const next = () => setState({ frame: frame + 1, running: frame + 1 < last });
    const timer = setTimeout(next, story.kind === 'crowd' ? crowdFrameMs : readingMs(words));
    return () => clearTimeout(timer);
  }, [running, frame, last, story.kind, words]);
  const press = useCallback(() => {
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) return setState({ frame: last, running: false });
    setState((now) => {
      if (now.running) return { ...now, running: false };
      // Skips the empty first frame.
      const next = now.frame === last ? 1 : now.frame + 1;
      return { frame: next, running: next < last };
    });
  }, [last]);
  return { cursor, words, running, ended: frame === last, press };
}

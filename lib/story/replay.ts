// A still story with the steps in which it is told. Plain JSON, so a lesson plays it without the engine.
import type { AxisTick, Bar, Story, StoryFlight, Tone } from './story.ts';

/** `until` is the share of the picture that shows with the sentence. Several steps can share a sentence. */
export type ReplayStep = {
  readonly words: string;
  readonly tone: Tone;
  readonly until: number;
  readonly seconds: number;
};

export type Replay = { readonly picture: Story; readonly steps: readonly ReplayStep[] };
export type TitledReplay = Replay & { readonly title: string };

/** A bar begins at its sentence, and needs this share of the width to be seen. */
const barStart = 0.02;

/** How far to draw for the moment at `x`, if the next one is at `next`. */
export const reachOf = (x: number, next: number): number =>
  Math.round(1000 * Math.min(x + barStart, (x + next) / 2)) / 1000;

/** The hue of the client that a sentence begins with. */
export const toneOf = (words: string): Tone => (/^[A-D]\b/.test(words) ? 'ABCD'.indexOf(words[0]!) : null);

/** Tells a story by its captions. The last step says `point`. */
export function replayOf(picture: Story, point: string): Replay {
  const { captions, ending } = picture;
  const steps = captions.map(({ at, ...said }) => ({
    ...said,
    until: reachOf(at, captions.find((one) => one.at > at)?.at ?? 1),
  }));
  const tone = ending.isBroken ? 'broken' : 'held';
  return { picture, steps: [...steps, { words: point, tone, until: 1, seconds: ending.seconds }] };
}

/** The story as far as `until`, drawn as a live demo draws a moment of its run. */
export function uncovered(story: Story, until: number): Story {
  if (until >= story.now) return story;
  const { bars, arrows, faults, labels } = story;
  const states = story.states.filter(({ from }) => from <= until);
  const flights = arrows.flatMap(({ hue, from, to }): StoryFlight | [] => {
    if (from.x > until || to.x <= until) return [];
    return { hue, from, to: { x: until, y: from.y + ((to.y - from.y) * (until - from.x)) / (to.x - from.x) } };
  });
  return {
    ...story,
    now: until,
    flights,
    states: states.map((state) => (state === states.at(-1) ? { ...state, to: 1 } : state)),
    ahead: bars.flatMap((bar): Bar | [] =>
      bar.kind === 'held' && bar.from < until && until < bar.to ? { ...bar, kind: 'rest' } : [],
    ),
    arrows: arrows.filter(({ to }) => to.x <= until),
    faults: faults.filter(({ x }) => x <= until),
    labels: labels.filter(({ since }) => since <= until),
  };
}

/** For a question that asks whether the run breaks. */
export function withoutVerdict(story: Story): Story {
  const { bars, states, labels } = story;
  const shown = labels.filter(({ isEnding, tone }) => !isEnding && tone !== 'broken');
  return {
    ...story,
    bars: bars.filter(({ kind }) => kind !== 'both' && kind !== 'harmed'),
    states: states.map((state) => ({ ...state, kind: 'state' })),
    labels: shown.map((label) => (label.tone === 'inverse' ? { ...label, tone: 'strong' } : label)),
  };
}

/** Whole seconds, unless the run is too short for them. */
export function timeScaleOf(total: number): { readonly unit: string; count(seconds: number): number } {
  if (total < 2) return { unit: 'ms', count: (seconds) => Math.round(1000 * seconds) };
  return { unit: 's', count: (seconds) => Math.floor(seconds) };
}

/** Numbers of the axis stand at least this share of the width apart. */
const tickGap = 0.13;

/** The axis of a still story is not to scale, so it names the times of its steps. */
export function ticksOf({ picture, steps }: Replay): AxisTick[] {
  const total = steps.at(-1)?.seconds ?? 0;
  const { unit, count } = timeScaleOf(total);
  const ticks: AxisTick[] = [];
  for (const [at, { until: x, seconds, words }] of steps.entries()) {
    const text = count(seconds) === 0 ? '0' : `${count(seconds)} ${unit}`;
    const last = ticks.at(-1);
    const isDrawn = picture.origin <= x && x < 1 && words !== steps[at - 1]?.words && count(seconds) < count(total);
    if (isDrawn && (!last || (last.text !== text && x - last.x >= tickGap))) ticks.push({ x, text });
  }
  return ticks;
}

// A timeline reduced to its locks and its harm, with the few words that fit half of a phone's width.
import type { Bar } from '../story.ts';
import { barOn, statesAt } from './frame.ts';
import type { Axes } from './grid.ts';
import type { TimedSpan, Timeline } from './timeline.ts';

type ThumbnailLabel = { readonly text: string; readonly x: number; readonly y: number; readonly isHarm: boolean };
export type Thumbnail = { readonly bars: readonly Bar[]; readonly labels: readonly ThumbnailLabel[] };

/** In pixels. */
export const thumbnailHeight = 84;
const maxBarHeight = 20;
const minHeightForWords = 14;
const gap = 3;
/** In the narrowest thumbnail. */
const lettersAcross = 25;
/** Harm at the very end of a run needs this share of the width for its words. */
const harmShare = 0.5;

export function thumbnailOf(timeline: Timeline): Thumbnail {
  const { spans, lanes, end } = timeline;
  const all = [...spans, ...statesAt(timeline, end)];
  const harm = all.filter(({ kind }) => kind === 'harmed');
  const length = Math.max(end, ...harm.map(({ from }) => from / (1 - harmShare)));
  const shown = [
    ...all.filter(({ kind }) => kind === 'held' || kind === 'down'),
    ...harm.map((span) => (span.to < timeline.length ? span : { ...span, to: length })),
  ];
  const rows = lanes.filter(({ id }) => shown.some(({ lane }) => lane === id));
  const pitch = thumbnailHeight / rows.length;
  const axes: Axes = {
    x: (at) => at / length,
    lane(id) {
      const at = rows.findIndex((row) => row.id === id);
      const y = Math.round((at + 0.5) * pitch);
      return { ...rows[at]!, y, height: Math.min(maxBarHeight, Math.floor(pitch) - gap) };
    },
  };
  const barOf = (span: TimedSpan): Bar => barOn(axes, { ...span, terms: [] }, length);
  const labels = shown.flatMap((span) => {
    const { from, to, y, kind, height } = barOf(span);
    // The lanes have no names here, so a crash says whose it is.
    const lane = axes.lane(span.lane);
    const wordings =
      kind === 'down' ? [lane.kind === 'client' ? `${lane.name} crashed` : 'lock server down'] : span.labels;
    const room = kind === 'held' && height < minHeightForWords ? 1 : (to - from) * lettersAcross;
    const text = wordings.find((words) => words.length <= room);
    return text ? { text, x: from, y, isHarm: kind === 'harmed' } : [];
  });
  return { bars: shown.map(barOf), labels };
}

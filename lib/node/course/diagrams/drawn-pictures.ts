// Draws the pictures that explain answers. Only the build does this.
import { answerPictures, type LiveAddress, type PictureEntry } from '#content/answer-pictures.ts';
import { liveDemoOf } from '#content/live/index.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import type { DrawnPicture } from '#lib/cards/answer-picture.ts';
import { play } from '#lib/demo/live/play.ts';
import { readSetting } from '#lib/demo/live/setting.ts';
import { storyOf } from '#lib/demo/story.ts';
import type { Scenario } from '#lib/lock/index.ts';
import { lastFrameOf } from '#lib/story/clock/last-frame.ts';
import type { Timeline } from '#lib/story/clock/timeline.ts';
import { minWidth, type StoryLabel } from '#lib/story/story.ts';
import { lessonFigure } from './drawings.ts';

/** A card has little room. A run with a lock loses its reads, and a run without one loses the lock's empty lanes. */
function trimmed(timeline: Timeline, { hidesOverlap }: PictureEntry): Timeline {
  const { arrows, notes } = timeline;
  const spans = timeline.spans.filter(({ kind }) => !(hidesOverlap && kind === 'both'));
  if (spans.some(({ kind }) => kind === 'held')) {
    const others = notes.filter(({ labels }) => labels[0] !== 'reads');
    return { ...timeline, spans, arrows: arrows.filter(({ kind }) => kind !== 'read'), notes: others };
  }
  const lanes = timeline.lanes.filter(({ kind }) => kind !== 'lock');
  return { ...timeline, spans, lanes, notes: notes.filter(({ lane }) => lanes.some(({ id }) => id === lane)) };
}

function drawLive([id, on, presses]: LiveAddress, entry: PictureEntry): DrawnPicture {
  const demo = liveDemoOf(id);
  const setting = readSetting(demo, on, presses);
  if (!setting) throw new Error(`the live demo “${id}” cannot play on=${on}&do=${presses}`);
  const timeline = trimmed(play(demo, setting).timeline, entry);
  const size = { width: minWidth, height: entry.height };
  // The last sentence may ask for a press. The picture's own sentence says the ending.
  const steps = timeline.sentences.slice(0, -1).map(({ text }) => text);
  return { story: lastFrameOf(timeline, size), text: steps.join(' ') };
}

/** On a card, the long wording would hide the stretch in which the client still believes that it holds the lock. */
function shortened(label: StoryLabel): StoryLabel {
  const text = label.text.replace(/^(cut off) from the lock$/, '$1');
  return text === label.text ? label : { ...label, text, width: (label.width * text.length) / label.text.length };
}

function drawScripted(scenario: Scenario): DrawnPicture {
  const { picture } = storyOf(scenario);
  return {
    story: { ...picture, labels: picture.labels.map(shortened) },
    text: picture.captions.map(({ words }) => words).join(' '),
  };
}

function draw(id: string, entry: PictureEntry): DrawnPicture {
  if (entry.live) return drawLive(entry.live, entry);
  const scenario = scenarioById(id);
  if (scenario) return drawScripted(scenario);
  const { svg, text } = lessonFigure(id);
  return { svg, text };
}

export const drawPictures = (): Record<string, DrawnPicture> =>
  Object.fromEntries(Object.entries(answerPictures).map(([id, entry]) => [id, draw(id, entry)]));

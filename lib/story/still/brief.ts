// A finished story with few words, which is low enough to share a phone's screen with its text.
import type { TimedNote } from '../clock/timeline.ts';
import type { StillTimeline } from './still-account.ts';

/** A move has no details, a state has its shortest words, and an expiry shows in the bar that drains. */
export function briefTimeline(timeline: StillTimeline): StillTimeline {
  const notes = timeline.notes.flatMap((note): TimedNote | [] => {
    if (note.hue === null) return note.isFault ? note : [];
    return { ...note, labels: note.labels.map((label) => label.replace(/[,:].*/, '')) };
  });
  // The store is drawn from its first change on.
  const changed = timeline.states.length > 1 ? timeline.states.slice(1) : timeline.states;
  const states = changed.map((state) => ({ ...state, labels: state.labels.slice(-1) }));
  // A story that turns on its reads has no words left for the band of two believers.
  const hasReads = timeline.arrows.some(({ kind }) => kind === 'read') && !timeline.ending.isOverlap;
  const spans = timeline.spans.filter(({ kind }) => !(hasReads && kind === 'both'));
  return { ...timeline, notes, states, spans };
}

// A finished story with few words, which is low enough to share a phone's screen with its text.
import type { TimedNote } from '../clock/timeline.ts';
import type { StillTimeline } from './still-account.ts';

/** A move has no details, a state has its shortest words, and an expiry shows in the bar that drains. */
export function briefTimeline(timeline: StillTimeline): StillTimeline {
  const notes = timeline.notes.flatMap((note): TimedNote | [] => {
    if (note.hue === null) return note.isFault ? note : [];
    return { ...note, labels: note.labels.map((label) => label.replace(/[,:].*/, '')) };
  });
  const states = timeline.states.map((state) => ({ ...state, labels: state.labels.slice(-1) }));
  return { ...timeline, notes, states };
}

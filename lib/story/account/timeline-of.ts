// Turns the marks that a picture has picked into the bars, arrows, notes and sentences of its timeline.
import type { NodeId } from '#lib/lock/index.ts';
import type { TimedArrow, TimedNote, TimedSentence, TimedSpan, Timeline } from '../clock/timeline.ts';
import type { Moment } from '../run.ts';
import type { RunMark } from './marks.ts';

/** How a picture tells a mark. `says` is a sentence. */
export type MarkWords = Pick<TimedSpan, 'labels' | 'terms' | 'left'> &
  Pick<TimedNote, 'tone' | 'isFault' | 'reason'> & {
    readonly says?: string | undefined;
    /** The label of an arrow stands at its start. */
    readonly isAtSender?: boolean;
  };

const barKinds = {
  held: 'held',
  copy: 'held',
  believed: 'believed',
  working: 'believed',
  waiting: 'waiting',
  'no copy': 'waiting',
  busy: 'busy',
  'late clock': 'busy',
  frozen: 'frozen',
  down: 'down',
  'cut off': 'cut off',
  both: 'both',
} as const;

/** They happen to a client, so they do not have its colour. */
const withoutHue: readonly RunMark['kind'][] = ['both', 'down', 'expiry', 'reply', 'lost reply'];

/** Within one step, a commit comes before the next holder, and that one before its read. */
const rankOf = (mark: RunMark): number => ('to' in mark ? 1 : 'arrow' in mark && mark.arrow === 'read' ? 2 : 0);

/** `timeOf` keeps a moment within the picture's axis. */
export function timelineOf(
  marks: readonly RunMark[],
  clients: readonly NodeId[],
  wordsOf: (mark: RunMark) => MarkWords,
  timeOf: (at: Moment) => number = (at) => at,
): Pick<Timeline, 'spans' | 'arrows' | 'notes' | 'sentences'> {
  const spans: TimedSpan[] = [];
  const arrows: TimedArrow[] = [];
  const notes: TimedNote[] = [];
  const sentences: TimedSentence[] = [];
  for (const mark of marks.toSorted((one, two) => rankOf(one) - rankOf(two))) {
    const { says, isAtSender, ...words } = wordsOf(mark);
    const { lane, who } = mark;
    const hue = words.isFault || withoutHue.includes(mark.kind) || !clients.includes(who) ? null : clients.indexOf(who);
    const at = timeOf(mark.at);
    if (says) sentences.push({ at, text: says, tone: hue });
    if ('to' in mark) {
      spans.push({ ...words, kind: barKinds[mark.kind], lane, hue, from: at, to: Math.max(at, timeOf(mark.to)) });
      continue;
    }
    if ('arrow' in mark) {
      const { arrow: kind, from, lostAt } = mark;
      arrows.push({ kind, hue, lane: from.lane, to: lane, sentAt: timeOf(from.at), at, lostAt });
    }
    const note = {
      ...words,
      lane: isAtSender ? who : lane,
      hue,
      at,
      isOfServer: !('arrow' in mark) && !clients.includes(lane),
    };
    if (words.labels.length > 0) notes.push(note);
  }
  const byTime = (one: { at: number }, two: { at: number }): number => one.at - two.at;
  return { spans, arrows, notes: notes.sort(byTime), sentences: sentences.sort(byTime) };
}

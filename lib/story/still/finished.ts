// Picks the marks that explain the ending of a run, and leaves out the rest.
import { type RunMark, straightTo } from '../account/marks.ts';
import { timelineOf } from '../account/timeline-of.ts';
import { isClient, never, type StoryRun, storeLane } from '../run.ts';
import { losesUpdate } from '../store-lane.ts';
import { endingOf } from './ending.ts';
import { usedLanesOf } from './lock-plan.ts';
import { statesOf } from './states.ts';
import { isCovered, type StillTimeline, stillAccountOf } from './still-account.ts';
import { letsAnotherIn, stillWords } from './words.ts';

/** Their effects show elsewhere, or only an ending draws them. */
const leftOut: readonly RunMark['kind'][] = [
  'server frozen',
  'server cut off',
  'restart',
  'disconnection',
  'giving up',
  'turned away',
  'release',
];

export function finishedTimeline(whole: StoryRun): StillTimeline {
  const used = usedLanesOf(whole);
  const account = stillAccountOf(whole, used.holds, used.serverLane);
  const { run, marks, attempts } = account;
  const { about, move, ...ending } = endingOf(account);
  const { blockedAt } = ending;
  // After a refusal, the write that did go through belongs to the story.
  const isWholeRun = !ending.isBroken && (about === 'data' || run.words.writes !== undefined);
  const withWrites = run.withWrites || (ending.isBroken && losesUpdate(run));
  const accesses = attempts.filter(
    ({ at, arrow }) => isWholeRun || (about === 'data' ? at <= ending.at : withWrites && arrow !== 'read'),
  );
  const end = Math.max(ending.at, ...accesses.map(({ at }) => at));
  const holds = used.holds.filter(({ start }) => start <= end);

  function explains(mark: RunMark): boolean {
    if (mark.kind === 'expiry') return letsAnotherIn(mark.hold, holds);
    if (mark.kind === 'both') return ending.isBroken;
    if (mark.kind === 'waiting') return about === 'waiting' && !isCovered(mark, marks, end);
    if (mark.kind === 'held' || mark.kind === 'believed') return holds.length > 0;
    return 'to' in mark ? mark.at < end : !leftOut.includes(mark.kind);
  }
  /** A deadlock is drawn as it stands, even if a client runs out of patience in its last moment. */
  function asItStands(mark: RunMark): RunMark {
    if (mark.kind !== 'waiting' || mark.key === null || !mark.givesUp) return mark;
    const isAborted = marks.some(({ kind, who }) => kind === 'deadlock' && who === mark.who);
    return !isAborted && Math.floor(mark.to) === Math.floor(end) ? { ...mark, to: never } : mark;
  }
  const commands = (run.moves ?? []).flatMap(({ who, at, verb }): RunMark | [] =>
    holds[0] ? { ...straightTo(holds[0].lane, who, at), kind: 'command', arrow: 'write', verb } : [],
  );
  const picked = [...marks.filter(explains).map(asItStands), ...accesses, ...commands, ...(move ? [move] : [])].filter(
    ({ at }) => at <= end,
  );
  const lockLanes = [...new Set(picked.map(({ lane }) => lane))].filter(
    (lane) => lane !== storeLane && !isClient(run, lane),
  );
  return {
    ...timelineOf(picked, run.clients, (mark) => stillWords(mark, { run, holds, end, blockedAt })),
    lockLanes: lockLanes.every((lane) => /\d$/.test(lane)) ? lockLanes.sort() : lockLanes,
    states: statesOf(run, ending, -1, end),
    ending,
    end,
  };
}

// Picks the moments that explain the ending of a run, and leaves out the rest.
import { beliefSpans, clientFaults, lateTokens, troubleSpans, waitSpans, withQuickMessages } from './client-lanes.ts';
import { endingOf, toLock } from './ending.ts';
import { expiries, heldSpans, holdsOf, serverFaults } from './lock-lanes.ts';
import { isClient, type Plot, type StoryRun, type StorySpan, storeLane } from './run.ts';
import { attemptsOf, losesUpdate, storeName } from './store-lane.ts';
import { statesOf } from './store-state.ts';

export function plotOf(whole: StoryRun): Plot {
  const holds = holdsOf(whole);
  const run = withQuickMessages(whole, holds);
  const attempts = attemptsOf(run);
  const { about, move, blockedAt, ...ending } = endingOf({ run, holds, attempts });
  // After a refusal, the write that did go through belongs to the story.
  const isWholeRun = !ending.isBroken && (about === 'data' || run.words.writes !== undefined);
  const withWrites = run.withWrites || (ending.isBroken && losesUpdate(run));
  const accesses = attempts.filter(
    ({ at, kind }) => isWholeRun || (about === 'data' ? at <= ending.at : withWrites && kind !== 'read'),
  );
  const end = Math.max(ending.at, ...accesses.map(({ at }) => at));
  const shown = holds.filter(({ start }) => start <= end);
  const happenings = [
    ...expiries(run, shown),
    ...serverFaults(run, shown),
    ...clientFaults(run, shown),
    ...lateTokens(run, shown),
    ...accesses.map(({ why: _why, step: _step, ...access }) => access),
    ...shown
      .slice(0, 1)
      .flatMap((hold) => run.moves?.map(({ who, at, verb }) => toLock(who, hold, at, 'write', verb)) ?? []),
    ...(move ? [move] : []),
  ].filter(({ at }) => at <= end);
  const trouble = troubleSpans(run).filter(({ from }) => from < end);
  const isUntroubled = (wait: StorySpan): boolean =>
    !trouble.some(({ lane, from, to }) => lane === wait.lane && from < wait.to && wait.from < to);
  const spans = [
    ...heldSpans(run, shown, blockedAt),
    ...(shown.length > 0 ? beliefSpans(run) : []),
    ...(about === 'waiting' ? waitSpans(run, shown, end).filter(isUntroubled) : []),
    ...trouble,
  ].filter(({ from }) => from <= end);
  const lanes = new Set([...spans, ...happenings].map(({ lane }) => lane));
  const lockLanes = [...lanes].filter((lane) => lane !== storeLane && !isClient(run, lane));
  return {
    lockLanes: lockLanes.every((lane) => /\d$/.test(lane)) ? lockLanes.sort() : lockLanes,
    store: storeName(run),
    spans,
    happenings,
    ending,
    states: statesOf(run, ending, -1, end),
  };
}

// Collects what a reader can see of a run, and finds the engine's own units and names in it.
import { moves, programState, type Scenario, type System, type Trace } from '#lib/lock/index.ts';
import type { SceneWords } from '#lib/story/run.ts';
import { msPerSecondOf } from '#lib/story/terms.ts';
import { moveWords } from '../move-words.ts';
import { codeOf } from '../program-code.ts';
import { isCrowd } from '../story.ts';
import { toldTrace, wordingOf } from '../wording.ts';
import { traceText } from './copy-text.ts';
import { replaysOf } from './replay.ts';
import { toldRowsOf } from './told-rows.ts';

/** The strings of a picture, except its ids. */
export function wordsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, part]) => (['id', 'kind', 'lane'].includes(key) ? [] : wordsIn(part)));
}

export function textsOfRun(system: System, trace: Trace): string[] {
  const wording = wordingOf(system.scenario);
  const { clients } = system.scenario;
  const replayAt = replaysOf(system, trace);
  const ofSteps = (isCrowd(system.scenario) ? [] : toldTrace(system, trace).steps.slice(0, 150)).flatMap(
    ({ world }) => [
      ...moves(system, world).map((move) => moveWords(system, world, move)),
      ...Object.keys(clients).map((id) => programState(world, id, wording).waits ?? ''),
    ],
  );
  return [
    ...ofSteps,
    // A long run is drawn in parts.
    ...[Math.floor(trace.steps.length / 2), trace.steps.length].flatMap((cursor) => wordsIn(replayAt(cursor))),
    ...Object.values(clients).flatMap((program) => codeOf(system.scenario, program)),
    traceText({ title: '', rows: toldRowsOf(system, trace), trace, address: '' }),
  ];
}

/** Each find comes with the words before it. */
export function engineWordsIn(scenario: Scenario, texts: readonly string[]): string[] {
  const { earlierGrants, balance }: SceneWords = scenario.words ?? {};
  const patterns = [
    /undefined|NaN|\bredis\d|(PX|ttl:) \d{1,3}\b/,
    ...(msPerSecondOf(scenario) === 1 ? [/\d\sms\b|millisecond/] : [/\d{4}\sms\b/]),
    // A token in the sixties has been raised twice.
    ...(earlierGrants ? [/(token:?|INCR →|fence|epoch|lower than|\d <) ([1-9]|6\d)\b/] : []),
    ...(balance ? [/\b(reads|writes?|written|value:?|n [=+]) \d|increments/] : []),
    ...(isCrowd(scenario) ? [] : [/\br\d\b/]),
  ];
  const any = new RegExp(patterns.map(({ source }) => source).join('|'), 'g');
  const finds = texts.flatMap((text) =>
    [...text.matchAll(any)].map(({ index, 0: found }) => text.slice(Math.max(0, index - 30), index + found.length)),
  );
  return [...new Set(finds)];
}

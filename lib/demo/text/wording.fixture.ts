// Collects what a reader can see of a run, and finds the engine's own units and names in it.
import { moves, programState, type Scenario, type System, type Trace } from '#lib/lock/index.ts';
import type { SceneWords } from '#lib/story/run.ts';
import { msPerSecondOf } from '#lib/story/terms.ts';
import { moveWords } from '../move-words.ts';
import { codeOf } from '../program-code.ts';
import { isCrowd, storyAt } from '../story.ts';
import { toldTrace, wordingOf } from '../wording.ts';
import { captionsOf } from './caption.ts';
import { traceText } from './copy-text.ts';
import { toldRowsOf } from './told-rows.ts';

/** The strings of a picture, except its ids. */
export function wordsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, part]) => (['id', 'kind', 'lane'].includes(key) ? [] : wordsIn(part)));
}

/** Pictures take the most time, so a test can draw only every so many, counted from the last. */
export function textsOfRun(system: System, trace: Trace, drawEvery = 1): string[] {
  const wording = wordingOf(system.scenario);
  const { clients } = system.scenario;
  const last = trace.steps.length - 1;
  const ofSteps = (isCrowd(system.scenario) ? [] : toldTrace(system, trace).steps.slice(0, 150)).flatMap(
    ({ world }, step) => [
      ...((last - step) % drawEvery === 0
        ? wordsIn(storyAt(system, { trace, cursor: step + 1 }, { isOver: step === last }))
        : []),
      ...moves(system, world).map((move) => moveWords(system, world, move)),
      ...Object.keys(clients).map((id) => programState(world, id, wording).waits ?? ''),
    ],
  );
  return [
    ...ofSteps,
    ...captionsOf(system, trace, { point: null, isOver: true }).map(({ words }) => words),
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

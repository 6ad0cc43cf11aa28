// The one sentence under a demo's picture, and the moments at which it changes.
import { type Chronicle, count, type System, type Trace } from '#lib/lock/index.ts';
import { isCrowd } from '../story.ts';
import { isOver, keyMomentCursor } from '../trace-of.ts';
import { toldTrace } from '../wording.ts';
import { toldStepsOf } from './scene-words.ts';

/** It shows from its cursor on. Only the last one of a run has a verdict, which is null if the run proves nothing. */
type RunCaption = { readonly cursor: number; readonly words: string; readonly verdict?: 'broken' | 'held' | null };

/** `point` is what the lesson says about this run, and null for any other. `isBroken` is what the picture shows. */
type Ending = {
  readonly point: string | null;
  readonly isBroken: boolean;
  readonly showsOtherHarm: boolean;
  readonly events: Chronicle;
};

/** A crowd does the same thing many times, so only some of its steps are told. */
const maxCrowdCaptions = 8;

export function captionsOf(system: System, trace: Trace, ending: Ending): readonly RunCaption[] {
  const last = lastCaption(system, trace, ending);
  const breaks = toldTrace(system, trace).violations;
  // Of several sentences for one step, the last one stays.
  const told = new Map([...toldStepsOf(system, trace), ...breaks].map(({ step, words }) => [step + 1, words]));
  const every = isCrowd(system.scenario) ? Math.ceil(told.size / maxCrowdCaptions) : 1;
  const earlier = [...told]
    .map(([cursor, words]) => ({ cursor, words }))
    .filter(({ cursor }) => last === null || cursor < last.cursor)
    .sort((a, b) => a.cursor - b.cursor)
    .filter((_, at) => at % every === 0);
  return [{ cursor: 0, words: 'The clients start.' }, ...earlier, ...(last ? [last] : [])];
}

function lastCaption(
  system: System,
  trace: Trace,
  { point, isBroken, showsOtherHarm, events }: Ending,
): RunCaption | null {
  const violation = toldTrace(system, trace).violations.at(-1);
  if (violation && isBroken)
    return { cursor: outcomeCursor(system, trace), words: point ?? violation.words, verdict: 'broken' };
  if (point !== null) return { cursor: outcomeCursor(system, trace), words: point, verdict: 'held' };
  if (!isOver(trace)) return null;
  const cursor = trace.steps.length;
  const done = new Set(events.endings.filter(({ outcome }) => outcome === 'done').map(({ who }) => who)).size;
  if (done === 0) return { cursor, words: noneFinishWords(events), verdict: null };
  const refused = events.accesses.find(({ accepted }) => !accepted)?.what;
  if (violation || refused)
    return { cursor, words: `No harm: the late ${refused ?? 'write'} is refused.`, verdict: 'held' };
  if (showsOtherHarm)
    return { cursor, words: 'The chosen guarantee holds, but that does not make this run safe.', verdict: null };
  const clients = Object.keys(system.scenario.clients).length;
  // A client that finds the work done has finished too.
  const finished = new Set(
    events.endings.filter(({ outcome }) => ['done', 'taken'].includes(outcome)).map(({ who }) => who),
  ).size;
  const hasFault = trace.steps.some(({ move }) => move.kind === 'fault');
  const rest =
    finished < clients
      ? `, but only ${finished} of ${count(clients, 'client')} finished`
      : hasFault
        ? ''
        : ', which had no fault';
  return { cursor, words: `Nothing broke in this run${rest}.`, verdict: null };
}

function noneFinishWords({ endings }: Chronicle): string {
  const hasLost = endings.length > 0 && endings.every(({ outcome }) => outcome === 'lost');
  return `No client finishes its work${hasLost ? ', because the lock is lost first' : ''}. That is no success.`;
}

/** The first moment at which the picture shows how a run turns out. A crowd's harm grows until its end. */
function outcomeCursor({ scenario }: System, trace: Trace): number {
  if (isCrowd(scenario)) return trace.steps.length;
  return Math.max(keyMomentCursor(trace), ...trace.violations.map(({ step }) => step + 1));
}

// The one sentence under a demo's picture, and the moments at which it changes.
import { chronicle, type System, type Trace } from '#lib/lock/index.ts';
import { isCrowd, storyAt } from '../story.ts';
import { keyMomentCursor } from '../trace-of.ts';
import { toldTrace } from '../wording.ts';
import { toldStepsOf } from './scene-words.ts';

/** It shows from its cursor on. Only the last one of a run has a verdict; 'open' if the run proves nothing. */
export type RunCaption = {
  readonly cursor: number;
  readonly words: string;
  readonly verdict?: 'broken' | 'held' | 'open';
};

const opening: RunCaption = {
  cursor: 0,
  words: 'This is the start. Press Play, or Step to go at your own pace.',
};

/** `point` is what the lesson says about this run, and null for any other run. `isOver`: no step can follow. */
type Ending = { readonly point: string | null; readonly isOver: boolean };

export function captionsOf(system: System, trace: Trace, ending: Ending): readonly RunCaption[] {
  const last = lastCaption(system, trace, ending);
  const breaks = toldTrace(system, trace).violations;
  // Of several sentences for one step, the last one stays.
  const told = new Map([...toldStepsOf(system, trace), ...breaks].map(({ step, words }) => [step + 1, words]));
  const earlier = [...told]
    .map(([cursor, words]) => ({ cursor, words }))
    .filter(({ cursor }) => last === null || cursor < last.cursor)
    .sort((a, b) => a.cursor - b.cursor)
    .filter(({ words }, at, all) => words !== all[at - 1]?.words);
  return [opening, ...earlier, ...(last ? [last] : [])];
}

/** Of a run with a violation. It asks the picture above the sentence, since a finished story omits a refused read. */
const showsHarm = (system: System, trace: Trace): boolean =>
  isCrowd(system.scenario) || storyAt(system, { trace, cursor: trace.steps.length }, { isOver: true }).ending.isBroken;

function lastCaption(system: System, trace: Trace, { point, isOver }: Ending): RunCaption | null {
  const violation = toldTrace(system, trace).violations.at(-1);
  const harm = violation && showsHarm(system, trace) && violation.words;
  if (harm) return { cursor: outcomeCursor(system, trace), words: point ?? harm, verdict: 'broken' };
  if (point !== null) return { cursor: outcomeCursor(system, trace), words: point, verdict: 'held' };
  if (!isOver) return null;
  const cursor = trace.steps.length;
  const refused = chronicle(trace, system).accesses.find(({ accepted }) => !accepted)?.what;
  if (violation) return { cursor, words: `No harm: the late ${refused ?? 'write'} is refused.`, verdict: 'held' };
  const hasFault = trace.steps.some(({ move }) => move.kind === 'fault');
  return { cursor, words: `Nothing broke in this run${hasFault ? '' : ', which had no fault'}.`, verdict: 'open' };
}

/** The first moment at which the picture shows how a run turns out. A crowd's harm grows until its end. */
export function outcomeCursor({ scenario }: System, trace: Trace): number {
  if (isCrowd(scenario)) return trace.steps.length;
  return Math.max(keyMomentCursor(trace), ...trace.violations.map(({ step }) => step + 1));
}

export function captionAt(captions: readonly RunCaption[], cursor: number): RunCaption {
  const caption = captions.findLast((one) => one.cursor <= cursor) ?? opening;
  return caption === opening && cursor > 0 ? { cursor: 0, words: 'The clients start.' } : caption;
}

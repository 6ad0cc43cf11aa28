// The state of a demo in an address: `?moves=14n.3.2n.5~1.9n&sum=3fa9c1&at=12`. `14n` stands for 14 natural moves, `3`
// for move 3 of those on offer, and `~1` for one millisecond later than possible. After a change to the engine, the
// same moves may give another run, so `sum` is a hash of the run. The address may be written by hand, so everything is
// bounded, and a bad one gives a sentence.
import {
  apply,
  type Move,
  moves,
  natural,
  type System,
  start,
  type Trace,
  traceHash,
  type World,
} from '#lib/lock/index.ts';
import { firstTrace, isFirstRun, maxSteps, replayScript } from './trace-of.ts';

export type DemoQuery = { readonly [key: string]: string | readonly string[] | undefined };
export type FromUrl =
  | { readonly kind: 'nothing' }
  | { readonly kind: 'place'; readonly trace: Trace; readonly cursor: number }
  | { readonly kind: 'bad'; readonly why: string };

export const playgroundPath = '/demos/playground';

const maxChars = 6000;
const tooLong = 'The link is too long.';
const unreadable = 'The moves in the link cannot be read.';
const otherRun = 'The link is from a different version of the demo, so its moves no longer give the same run.';
const noMoment = 'The link points to a step that this demo does not have.';

/** `?at=…`, with the moves unless it is the run that the demo opens with. */
export function toQuery(system: System, trace: Trace, cursor: number): string {
  const pairs: string[] = [];
  if (!isFirstRun(system, trace)) {
    pairs.push(`moves=${encode(system, trace)}`, `sum=${sumOf(trace)}`);
  }
  pairs.push(`at=${cursor}`);
  return `?${pairs.join('&')}`;
}

export function fromQuery(system: System, query: DemoQuery): FromUrl {
  const list = query.moves;
  const sum = query.sum;
  const at = query.at;
  if (list === undefined && sum === undefined && at === undefined) return { kind: 'nothing' };
  if (typeof list === 'object' || typeof sum === 'object' || typeof at === 'object') return bad(unreadable);
  let trace: Trace | null = null;
  if (list === undefined) trace = firstTrace(system);
  else {
    if (list.length > maxChars) return bad(tooLong);
    const script = decode(system, list);
    if (script === null) return bad(unreadable);
    trace = replayScript(system, script);
    if (trace === null) return bad(unreadable);
    if (sum !== sumOf(trace)) return bad(otherRun);
  }
  if (at === undefined) return { kind: 'place', trace, cursor: trace.steps.length };
  if (!/^\d{1,5}$/.test(at) || Number(at) > trace.steps.length) return bad(noMoment);
  return { kind: 'place', trace, cursor: Number(at) };
}

/** A name that occurs several times gives a list, which the readers of queries refuse. */
export function queryIn(search: string): DemoQuery {
  const params = new URLSearchParams(search);
  const pairs = [...new Set(params.keys())].map((name) => {
    const [first = '', ...more] = params.getAll(name);
    return [name, more.length === 0 ? first : [first, ...more]] as const;
  });
  return Object.fromEntries(pairs);
}

export function sumOf(trace: Trace): string {
  return traceHash(trace).slice(0, 8);
}

function encode(system: System, trace: Trace): string {
  const parts: string[] = [];
  let quiet = 0;
  let world = trace.start;
  const flush = () => {
    if (quiet > 0) parts.push(`${quiet}n`);
    quiet = 0;
  };
  for (const step of trace.steps) {
    const offered = moves(system, world);
    const usual = natural().pick(offered, world);
    if (usual && usual.move.label === step.move.label && usual.at.$at === step.at.$at) quiet += 1;
    else {
      flush();
      const index = offered.findIndex(({ label }) => label === step.move.label);
      const wait = step.at.$at - step.move.window[0].$at;
      parts.push(wait > 0 ? `${index}~${wait}` : `${index}`);
    }
    world = step.world;
  }
  flush();
  return parts.join('.');
}

/** Null if a part cannot be read, or names a move that is not on offer. */
function decode(system: System, text: string): readonly string[] | null {
  const script: string[] = [];
  let world = start(system);
  const make = (move: Move, at: number): void => {
    const earliest = move.window[0].$at;
    script.push(at === earliest ? move.label : `${move.label} @ ${at}`);
    world = apply(system, world, move, { $at: at }).world;
  };
  for (const part of text === '' ? [] : text.split('.')) {
    const quiet = /^([1-9]\d{0,3})n$/.exec(part);
    const chosen = /^(0|[1-9]\d{0,3})(?:~([1-9]\d{0,6}))?$/.exec(part);
    const times = quiet ? Number(quiet[1]) : 1;
    if ((!quiet && !chosen) || script.length + times > maxSteps) return null;
    for (let n = 0; n < times; n += 1) {
      const choice = quiet ? pickNatural(system, world) : pickChosen(system, world, chosen as RegExpExecArray);
      if (!choice) return null;
      make(choice.move, choice.at);
    }
  }
  return script;
}

type Choice = { readonly move: Move; readonly at: number };

function pickNatural(system: System, world: World): Choice | null {
  const choice = natural().pick(moves(system, world), world);
  return choice && { move: choice.move, at: choice.at.$at };
}

function pickChosen(system: System, world: World, [, index, wait]: RegExpExecArray): Choice | null {
  const move = moves(system, world)[Number(index)];
  if (!move) return null;
  const at = move.window[0].$at + Number(wait ?? 0);
  return at <= move.window[1].$at ? { move, at } : null;
}

function bad(why: string): FromUrl {
  return { kind: 'bad', why };
}

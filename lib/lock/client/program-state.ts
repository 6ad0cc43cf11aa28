// The state of a client's program, for the interface: the current line, and why the client waits.

import { PLAIN } from '../model/words.ts';
import type { Json, NodeId, World } from '../types/index.ts';

type ProgramState = {
  /** The index of the current line; null if the program is over or the client is down. */
  readonly line: number | null;
  /** Why the client does not run the line now; null if it can. */
  readonly waits: string | null;
};

export function programState(world: World, id: NodeId, { time, hold } = PLAIN): ProgramState {
  const node = world.nodes[id];
  if (!node) return { line: null, waits: null };
  if (!node.up) return { line: null, waits: 'crashed' };
  const memory = fields(node.memory);
  if (memory.over === true || typeof memory.line !== 'number') return { line: null, waits: 'ended' };
  const paused = node.resumesAt.$at > world.now.$at;
  if (paused) return { line: memory.line, waits: `paused until ${time(node.resumesAt.$at)}` };
  const mine = world.pending.filter(({ to }) => to === id);
  const next = mine.find(({ input }) => input.kind === 'line');
  if (next) {
    const works = next.earliest.$at > world.now.$at;
    return { line: memory.line, waits: works ? `works until ${time(next.earliest.$at)}` : null };
  }
  if (memory.jeopardy !== undefined) {
    return { line: memory.line, waits: 'waits to learn whether it still holds the lock' };
  }
  const timer = mine.find(({ input, name }) => input.kind === 'timer' && name === 'ask again');
  if (timer) return { line: memory.line, waits: `retries at ${time(timer.earliest.$at)}` };
  const whom = memory.waiting === 'store' || hold === null ? 'the store' : 'the lock server';
  return { line: memory.line, waits: `waits for ${whom}` };
}

/** The answer to a line such as "still mine?": yes if the program went on to the next line, no if it jumped. */
export function answerOf(before: World, after: World, id: NodeId): 'yes' | 'no' {
  const asked = programState(before, id).line;
  const goesOn = programState(after, id).line;
  return asked !== null && goesOn === asked + 1 ? 'yes' : 'no';
}

function fields(memory: Json): { readonly [key: string]: Json } {
  return typeof memory === 'object' && memory !== null && !Array.isArray(memory)
    ? (memory as { [key: string]: Json })
    : {};
}

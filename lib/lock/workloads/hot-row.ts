// A crowd at one stock row, behind a pool of connections. Time passes in turns: in each, a row serves one buyer. The
// others at that row keep their connections while they wait, and every other page queues for the same pool.
// e2e/conformance/postgres/hot-row.test.ts takes the same turns on a real server.
// Left out: stock that runs out, buyers who give up, and uneven arrivals.
import type { Actor, Command, Ms, System } from '../types/index.ts';
import { finished, mayHappen, neverEndsIn, workloadSystem } from './workload.ts';

export type PoolLoad = {
  /** The buyers with a connection, for each row. One of them holds the row. */
  readonly atRows: readonly number[];
  /** The buyers who wait for a connection. */
  readonly queued: number;
  /** Buyers take the rows in turn. */
  readonly nextRow: number;
  /** For each page that waits for a connection, oldest first: the buyers ahead of it. */
  readonly pages: readonly number[];
};

export const idleLoad = (rows: number): PoolLoad => ({ atRows: Array(rows).fill(0), queued: 0, nextRow: 0, pages: [] });

/** Each holder commits, new buyers join the queue, and the pool hands out its free connections. */
export function afterTurn(load: PoolLoad, buyers: number, poolSize: number): PoolLoad {
  const atRows = load.atRows.map((count) => Math.max(0, count - 1));
  const free = atRows.reduce((left, count) => left - count, poolSize);
  const served = Math.min(free, load.queued + buyers);
  for (let at = 0; at < served; at += 1) atRows[(load.nextRow + at) % atRows.length]! += 1;
  return {
    atRows,
    queued: load.queued + buyers - served,
    nextRow: (load.nextRow + served) % atRows.length,
    // A page needs no row, so it returns its connection at once.
    pages: load.pages.filter((ahead) => ahead >= free).map((ahead) => ahead - served),
  };
}

export type SaleDesign = {
  readonly rows: number;
  readonly poolSize: number;
  readonly turnsPerSecond: number;
  /** How many buyers a waiting room lets in each second. Null without one. */
  readonly admits: number | null;
  /** Buyers a second at first, and after each surge that may come. */
  readonly buyers: number;
  readonly surges: { readonly [name: string]: number };
  /** The site is down once a page has waited this long. */
  readonly timeoutSeconds: number;
  /** How long the sale is watched, after its start and after a surge. */
  readonly seconds: number;
};

export type SaleState = {
  readonly over: boolean;
  readonly line: 0;
  readonly load: PoolLoad;
  /** Buyers a second, during the present second and from the next one on. */
  readonly buyers: number;
  readonly coming: number;
  readonly inRoom: number;
  readonly secondsLeft: number;
};

const SECOND: Ms = 1000;
const TICK: Command = { do: 'setTimer', key: 'second', after: [SECOND, SECOND] };

/** One page is opened at the start of each second. */
function afterSecond(state: SaleState, { turnsPerSecond, poolSize, admits }: SaleDesign): SaleState {
  const outside = state.inRoom + state.buyers;
  const admitted = Math.min(outside, admits ?? outside);
  const until = (turn: number): number => Math.floor((admitted * turn) / turnsPerSecond);
  let load: PoolLoad = { ...state.load, pages: [...state.load.pages, state.load.queued] };
  for (let turn = 0; turn < turnsPerSecond; turn += 1) load = afterTurn(load, until(turn + 1) - until(turn), poolSize);
  return { ...state, load, buyers: state.coming, inRoom: outside - admitted, secondsLeft: state.secondsLeft - 1 };
}

function shop(design: SaleDesign): Actor<SaleState> {
  const { rows, buyers, surges, seconds, timeoutSeconds } = design;
  const first: SaleState = {
    over: false,
    line: 0,
    load: idleLoad(rows),
    buyers,
    coming: buyers,
    inRoom: 0,
    secondsLeft: seconds,
  };
  return {
    on(state, input) {
      if (state === null) return { state: first, commands: [TICK, ...Object.keys(surges).map(mayHappen)] };
      if (state.over || input.kind !== 'timer') return { state, commands: [] };
      const surge = surges[input.key];
      if (surge) return { state: { ...state, coming: surge, secondsLeft: seconds }, commands: [] };
      const next = afterSecond(state, design);
      const isDown = next.load.pages.length >= timeoutSeconds;
      if (!isDown && next.secondsLeft > 0) return { state: next, commands: [TICK] };
      return { state: { ...next, over: true }, commands: [finished('shop', isDown ? 'timeout' : 'done')] };
    },
  };
}

export const saleSystem = (design: SaleDesign): System =>
  workloadSystem('shop', { shop: shop(design) }, neverEndsIn('timeout'), 1);

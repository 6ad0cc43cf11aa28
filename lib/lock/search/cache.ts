// Caches a function from two integers to one. The search reads such caches at every move, so the keys and the result lie
// side by side in one typed array. The function is a field of the cache, so that V8 does not inline it into every caller:
// in a search of half a second, compiling costs about as much as running.
import { MISSING } from './layout.ts';

/** `Context` is what the function needs besides its keys. It must not change the result. */
export type Cache<Context> = {
  readonly compute: (context: Context, a: number, b: number) => number;
  /** Each slot has two keys and a result. A slot with the result MISSING is free. */
  slots: Int32Array;
  /** The number of slots minus 1. The number is a power of 2. */
  mask: number;
  size: number;
};

const SLOT = 3;
const FIRST_SLOTS = 16;

export function newCache<Context>(compute: Cache<Context>['compute']): Cache<Context> {
  return { compute, slots: new Int32Array(SLOT * FIRST_SLOTS), mask: FIRST_SLOTS - 1, size: 0 };
}

/** The result for `a` and `b`. It is computed the first time. */
export function recall<Context>(cache: Cache<Context>, context: Context, a: number, b: number): number {
  const { slots, mask } = cache;
  for (let slot = hashOf(a, b); ; slot += 1) {
    const at = SLOT * (slot & mask);
    const result = slots[at + 2]!;
    if (result === MISSING) return fill(cache, context, a, b);
    if (slots[at] === a && slots[at + 1] === b) return result;
  }
}

// ---- inside -------------------------------------------------------------------------------------------------------

function hashOf(a: number, b: number): number {
  const hash = Math.imul(Math.imul(a, 0x2c1b3c6d) ^ b, 0x297a2d39);
  return (hash ^ (hash >> 15)) & 0xfffffff;
}

function fill<Context>(cache: Cache<Context>, context: Context, a: number, b: number): number {
  const result = cache.compute(context, a, b);
  cache.size += 1;
  if (2 * cache.size > cache.mask) widen(cache);
  write(cache, a, b, result);
  return result;
}

function write<Context>({ slots, mask }: Cache<Context>, a: number, b: number, result: number): void {
  let slot = hashOf(a, b);
  while (slots[SLOT * (slot & mask) + 2] !== MISSING) slot += 1;
  const at = SLOT * (slot & mask);
  slots[at] = a;
  slots[at + 1] = b;
  slots[at + 2] = result;
}

function widen<Context>(cache: Cache<Context>): void {
  const old = cache.slots;
  cache.slots = new Int32Array(2 * old.length);
  cache.mask = 2 * cache.mask + 1;
  for (let at = 0; at < old.length; at += SLOT) {
    if (old[at + 2] !== MISSING) write(cache, old[at]!, old[at + 1]!, old[at + 2]!);
  }
}

// Caches a function from two integers to one. The search reads such caches at every move, so the keys and the result
// lie side by side in one typed array. The function is a field of the cache, so that V8 does not inline it into every
// caller: a short search spends about as long on compiling as on running.
import { MISSING, SLOT } from './layout.ts';

/** `Context` is what the function needs besides its keys. It must not change the result. */
export type Cache<Context> = {
  readonly compute: (context: Context, a: number, b: number) => number;
  /** Each slot has two keys and a result. A slot with the result MISSING is free. */
  slots: Int32Array;
  /** The number of slots minus 1. The number is a power of 2. */
  mask: number;
  size: number;
};

const FIRST_SLOTS = 16;

export function newCache<Context>(compute: Cache<Context>['compute']): Cache<Context> {
  return { compute, slots: new Int32Array(SLOT * FIRST_SLOTS), mask: FIRST_SLOTS - 1, size: 0 };
}

/**
 * The result for `a` and `b`. It is computed the first time. Keep this in one function: V8 would inline a smaller one
 * into dozens of callers, and compile it again for each.
 */
export function recall<Context>(cache: Cache<Context>, context: Context, a: number, b: number): number {
  const hash = hashOf(a, b);
  const { slots, mask } = cache;
  for (let slot = hash; slots[SLOT * (slot & mask) + 2] !== MISSING; slot += 1) {
    const at = SLOT * (slot & mask);
    if (slots[at] === a && slots[at + 1] === b) return slots[at + 2]!;
  }

  // `compute` may use this cache too, so `slots` and `mask` are out of date after it.
  const result = cache.compute(context, a, b);
  if (result === MISSING) throw new Error(`a cache cannot store the result ${result} for ${a} and ${b}`);
  cache.size += 1;
  if (2 * cache.size > cache.mask) {
    // Double the slots, so that half of them stay free.
    const old = cache.slots;
    cache.slots = new Int32Array(2 * old.length);
    cache.mask = 2 * cache.mask + 1;
    for (let from = 0; from < old.length; from += SLOT) {
      if (old[from + 2] === MISSING) continue;
      let slot = hashOf(old[from]!, old[from + 1]!);
      while (cache.slots[SLOT * (slot & cache.mask) + 2] !== MISSING) slot += 1;
      for (let cell = 0; cell < SLOT; cell += 1) cache.slots[SLOT * (slot & cache.mask) + cell] = old[from + cell]!;
    }
  }
  let slot = hash;
  while (cache.slots[SLOT * (slot & cache.mask) + 2] !== MISSING) slot += 1;
  const at = SLOT * (slot & cache.mask);
  cache.slots[at] = a;
  cache.slots[at + 1] = b;
  cache.slots[at + 2] = result;
  return result;
}

function hashOf(a: number, b: number): number {
  const hash = Math.imul(Math.imul(a, 0x2c1b3c6d) ^ b, 0x297a2d39);
  return (hash ^ (hash >> 15)) & 0xfffffff;
}

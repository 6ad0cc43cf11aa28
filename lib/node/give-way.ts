// Long work in the server's thread lets other requests run in between.
import { setTimeout as sleep } from 'node:timers/promises';

const maxTurnMs = 15;

/** A request takes several turns of the event loop. After `setImmediate`, it would wait for a slice in each. */
export const giveWay = (): Promise<void> => sleep(2);

/** The same items, with a pause whenever making and using them has taken a while. */
export async function* givingWay<Item>(items: Iterable<Item> | AsyncIterable<Item>): AsyncGenerator<Item> {
  let turnStart = performance.now();
  for await (const item of items) {
    yield item;
    if (performance.now() - turnStart < maxTurnMs) continue;
    await giveWay();
    turnStart = performance.now();
  }
}

/** The same result, after a pause if the work has taken a while. */
export async function givingWayAfter<Result>(work: () => Promise<Result>): Promise<Result> {
  const start = performance.now();
  const result = await work();
  if (performance.now() - start >= maxTurnMs) await giveWay();
  return result;
}

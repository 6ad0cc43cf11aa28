// Long work in the server's thread lets other requests run in between.
import { setImmediate } from 'node:timers';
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

/** When `givingWayAfter` was first called in this turn of the event loop. */
let busySince: number | undefined;

/** The same result, after a pause if this work and the work before it have kept the event loop for a while. */
export async function givingWayAfter<Result>(work: () => Promise<Result>): Promise<Result> {
  if (busySince === undefined) {
    busySince = performance.now();
    setImmediate(() => {
      busySince = undefined;
    });
  }
  const start = busySince;
  const result = await work();
  if (performance.now() - start >= maxTurnMs) await giveWay();
  return result;
}

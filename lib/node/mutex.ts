// Ways for work within one process to take turns.

/** Runs `work` when all work that was given earlier has ended. */
export type Mutex = <Result>(work: () => Promise<Result>) => Promise<Result>;

export function makeMutex(): Mutex {
  let last: Promise<unknown> = Promise.resolve();
  return (work) => {
    const result = last.then(work);
    // The result may be large, so the queue must not keep it.
    last = result.then(
      () => {},
      () => {},
    );
    return result;
  };
}

/** A mutex for each key, kept only while it is in use. */
export function makeKeyedMutex(): <Result>(key: string, work: () => Promise<Result>) => Promise<Result> {
  const mutexes = new Map<string, { inTurn: Mutex; users: number }>();
  return (key, work) => {
    const mutex = mutexes.get(key) ?? { inTurn: makeMutex(), users: 0 };
    mutexes.set(key, mutex);
    mutex.users += 1;
    return mutex.inTurn(work).finally(() => {
      mutex.users -= 1;
      if (mutex.users === 0) mutexes.delete(key);
    });
  };
}

/** Lends each item to one piece of work at a time. The last one used goes first, so that few need to be warm. */
export function makePool<Item>(
  items: readonly Item[],
): <Result>(work: (item: Item) => Promise<Result>) => Promise<Result> {
  const free = [...items];
  const waiting: ((item: Item) => void)[] = [];
  return async (work) => {
    const item = free.pop() ?? (await new Promise<Item>((resolve) => waiting.push(resolve)));
    return work(item).finally(() => (waiting.length > 0 ? waiting.shift()!(item) : free.push(item)));
  };
}

/** Runs `work` when all work that was given earlier has ended. Only within this process. */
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

// Makes work in this process take turns.
import 'server-only';

type Release = () => void;

/** Returns a function that acquires a mutex, in the order of the calls. */
export function makeMutex(): () => Promise<Release> {
  let lastReleased: Promise<void> = Promise.resolve();
  return () => {
    let release: Release = () => {};
    const previousReleased = lastReleased;
    lastReleased = new Promise((resolve) => {
      release = resolve;
    });
    return previousReleased.then(() => release);
  };
}

export async function withMutex<Result>(acquire: () => Promise<Release>, work: () => Promise<Result>): Promise<Result> {
  const release = await acquire();
  try {
    return await work();
  } finally {
    release();
  }
}

// The processor time that reading may take. It starts small and grows with the work that is done, so a large deck has
// time enough, while a file that only burns time is stopped early. Size alone earns nothing, because any file can be
// padded. Each amount is several times what that work usually takes.

const microseconds = {
  start: 500_000,
  unpackedByte: 0.2,
  mediaFile: 5000,
  row: 100,
  card: 4000,
  cardCharacter: 5,
  htmlElement: 100,
  formula: 10_000,
  skippedCard: 1000,
} as const;

const shared = (): Int32Array => new Int32Array(new SharedArrayBuffer(4));

/** The thread that watches the process reads both. */
export const cpuBudget = { earned: shared(), paused: shared() };

export function allow(work: keyof typeof microseconds, count = 1): void {
  Atomics.add(cpuBudget.earned, 0, count * microseconds[work]);
}

/** For one long step that cannot report its progress, and whose time is linear in a size that has a limit. */
export function uncounted<Result>(step: () => Result): Result {
  Atomics.store(cpuBudget.paused, 0, 1);
  try {
    return step();
  } finally {
    Atomics.store(cpuBudget.paused, 0, 0);
  }
}

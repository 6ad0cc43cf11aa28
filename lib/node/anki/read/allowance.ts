// The processor time that reading may take. It starts small and grows with the work that is done, so a large deck has time enough, while
// a file that only burns time is stopped early. Each amount is several times what that work usually takes.

const microseconds = { start: 500_000, megabyte: 400_000, row: 100, card: 4000, skippedCard: 1000 } as const;

/** The thread that watches the process collects it. */
export const allowance = new Int32Array(new SharedArrayBuffer(4));

export function allow(work: keyof typeof microseconds, count = 1): void {
  Atomics.add(allowance, 0, count * microseconds[work]);
}

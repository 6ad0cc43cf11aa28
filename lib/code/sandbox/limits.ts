// The limits for the learner's code.

/** In characters: one file, and a file with all that it imports. */
export const maxSourceLength = 64_000;
export const maxTotalLength = 200_000;
/** QuickJS's own limit does not count all that it allocates, so the memory itself cannot grow further. */
export const maxMegabytes = 32;
export const maxStackBytes = 128 * 1024;
/** QuickJS asks after every 10,000 jumps and calls whether to go on. */
export const maxChecksPerTurn = 100;
/** Callbacks of promises. */
export const maxJobsPerTurn = 10_000;
export const maxReportLength = 100_000;

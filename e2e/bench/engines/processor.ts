// Processor time of the processes that an engine starts. On a shared machine, waiting times also depend on the other
// users; this shows what the answer cost. Linux only, to ten milliseconds; other systems leave it out.
import { readFileSync } from 'node:fs';

const tickMs = 10;

/**
 * User and system time of all children that have ended so far, and of their children; null on systems that do not
 * report it.
 */
function childrenCpuMs(): number | null {
  try {
    const stat = readFileSync('/proc/self/stat', 'utf8');
    // The name of the program, in brackets, may contain anything. The numbers come after it.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return (Number(fields[13]) + Number(fields[14])) * tickMs;
  } catch {
    return null;
  }
}

/** Measure only one thing at a time, since anything that runs at the same time is counted too. */
export async function withCpu<T>(
  work: () => Promise<T>,
): Promise<{ readonly result: T; readonly cpuMs: number | null }> {
  const before = childrenCpuMs();
  const result = await work();
  const after = childrenCpuMs();
  return { result, cpuMs: before === null || after === null ? null : after - before };
}

// Calls a renewal that a file leaves to its caller. A trial shows which function is one: it sets the holder's lease
// again. One call can show a bug, but not how the caller uses it, so the lock stays partly checked.
import { type Harness, runOf, type WrapperRun } from './harness.ts';
import type { ReleaseCall } from './release.ts';

const maxTries = 4;

/** `wrapperWith` puts a statement between the work and the release. */
export function renewalAmong(
  harness: Harness,
  calls: readonly ReleaseCall[],
  usual: { readonly wrapper: string; readonly run: WrapperRun },
  wrapperWith: (statement: string) => string,
): { readonly wrapper: string; readonly gap: string } | null {
  const lease = usual.run.leases.at(-1);
  if (lease === undefined || usual.run.laterLeases.length > 0) return null;
  for (const { name, text } of calls.slice(0, maxTries)) {
    const call = usual.wrapper.includes('ctx.ttl') ? text : text.replaceAll('ctx.ttl', String(lease));
    const wrapper = wrapperWith(` try { await ${call}; } catch {}`);
    const { releases, laterLeases } = runOf(harness, wrapper);
    if (releases && laterLeases.join() === String(lease))
      return { wrapper, gap: `${name} was tried only once, after the work` };
  }
  return null;
}

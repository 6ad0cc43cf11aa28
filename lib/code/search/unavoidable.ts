// Tells a bug from what no lease can prevent. A holder that outlasts its lease goes on working while the next one
// begins, and without a fencing token its write gets in too.
import { type Ms, USUAL } from '#lib/lock/index.ts';
import type { Guarantee } from '../question.ts';
import type { CodeProgram } from './program.ts';
import { ticksOf } from './scale.ts';
import type { Searched } from './search.ts';
import { type Setup, slackOf } from './setup.ts';

function limitsOf({ hasTokens, hasLease }: CodeProgram, { fence }: Setup): readonly Guarantee[] {
  const isProtected = fence === 'compare' || (hasTokens && fence === 'reads-and-writes');
  return hasLease ? ['one-believer', ...(isProtected ? [] : (['no-lost-update'] as const))] : [];
}

export function isUnavoidable(program: CodeProgram, { setup, trace }: Searched, guarantee: Guarantee): boolean {
  if (!trace || !limitsOf(program, setup).includes(guarantee)) return false;
  const heldUp = trace.steps
    .flatMap(({ at, events }) =>
      events.map((one): Ms => (one.kind === 'paused' || one.kind === 'delayed' ? one.until.$at - at.$at : 0)),
    )
    .reduce((sum, ticks) => sum + ticks, 0);
  const lasts = (trace.steps.at(-1)?.at.$at ?? 0) - (trace.steps[0]?.at.$at ?? 0);
  if (lasts < ticksOf(setup, Math.min(...program.leases)) || heldUp <= slackOf(program, setup, setup.hold))
    return false;
  return heldUp > 0 || (setup.hold > USUAL.hold && !program.renews && slackOf(program, setup, USUAL.hold) >= 0);
}

/** A search for a bug behind such a run leaves out longer pauses and delays. Null if no run could be a bug. */
export function withoutLimits(program: CodeProgram, setup: Setup): { readonly after: Ms } | null {
  const slack = slackOf(program, setup, setup.hold);
  const holdUps = setup.faults.reduce(
    (sum, { kind, atMost }) => sum + (kind === 'pause' || kind === 'delay' ? atMost : 0),
    0,
  );
  if (slack < 0 && !program.renews) return null;
  return { after: Math.max(0, Math.floor(slack / Math.max(1, holdUps))) };
}

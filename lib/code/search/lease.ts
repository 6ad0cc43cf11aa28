// How long a program's lock lasts, and whether that is the length which its author meant.

import type { CodeRequest, Ms } from '#lib/lock/index.ts';
import { shortDuration } from '#lib/units.ts';
import type { CodeFault } from '../question.ts';
import { amountReader } from '../source/amounts.ts';
import { argumentsOf, calleeOf, callsIn, coversLine } from '../source/calls.ts';
import { parseSource, type Syntax } from '../source/syntax.ts';
import type { Runner } from './runner.ts';
import { type CodeTrial, leasesOf, requestsOf, trial } from './trial.ts';

/** The search cannot store longer times in milliseconds. */
const maxExactLease = 2 ** 28;

/** In the code's milliseconds: the expiries that Redis gets, and the `deadline` after which the code takes over. */
export function measuredLeases(
  runner: Runner,
  lockKey: string | null,
): { readonly measured: readonly Ms[]; readonly deadline: Ms | null } {
  const expiriesIn = (msPerTick: number): readonly Ms[] =>
    [{}, { second: 1, crashes: true }].flatMap((plan) =>
      leasesOf(trial(runner, { ...plan, lockKey, msPerTick, maxSteps: 60 })),
    );
  const exact = expiriesIn(1);
  const expiries = exact.length > 0 ? exact : expiriesIn(1000);
  const deadline = runner.readsClock() ? deadlineOf(runner, lockKey, Math.min(maxExactLease, ...expiries)) : null;
  return { measured: [...new Set(deadline === null ? expiries : [deadline, ...expiries])], deadline };
}

/** Bisects how long after a holder's crash another client gets in at its first try. */
function deadlineOf(runner: Runner, lockKey: string | null, expiry: Ms): Ms | null {
  const isFreeAt = (second: Ms): boolean => {
    const { beliefs } = trial(runner, { lockKey, second, crashes: true, msPerTick: 1, maxSteps: 50 }).events;
    const [first, next] = beliefs.map(({ from }) => from);
    return first !== undefined && next !== undefined && next <= second + first;
  };
  let taken = 2;
  let free = Math.floor(0.9 * expiry);
  if (!isFreeAt(free) || isFreeAt(taken)) return null;
  while (free - taken > Math.max(1, free / 500)) {
    const middle = Math.max(taken + 1, Math.floor(Math.sqrt(taken * free)));
    if (isFreeAt(middle)) free = middle;
    else taken = middle;
  }
  return Math.abs(free - runner.ttl) <= runner.ttl / 10 ? runner.ttl : Number(free.toPrecision(2));
}

/** One length is about a thousand times the other. */
export const isThousandfold = (one: Ms, other: Ms): boolean => Math.abs(Math.abs(Math.log10(one / other)) - 3) < 0.5;

/** The command that sets the lease, and the number that it has for it. */
function sentLease(
  alone: CodeTrial,
  lease: Ms,
): { readonly request: CodeRequest; readonly amount: number } | undefined {
  const setsExpiry = ({ calls }: CodeRequest): boolean => calls.some(([name = '']) => /SET|EXPIRE|EVAL/.test(name));
  return requestsOf(alone)
    .filter(setsExpiry)
    .flatMap((request) =>
      [lease, lease / 1000]
        .filter((amount) => request.calls.flat().includes(String(amount)))
        .map((amount) => ({ request, amount })),
    )[0];
}

/** The lease that was meant, if the name of the number that reaches Redis states another unit, as `TTL_MS` for `EX`. */
export function meantLease(text: string, alone: CodeTrial, lease: Ms): Ms | null {
  const sent = sentLease(alone, lease);
  if (!sent) return null;
  const file = parseSource(text);
  const { calls, line } = sent.request;
  const commands = calls.filter((words) => words.includes(String(sent.amount))).map(([name]) => name);
  const named = callsIn(file).filter((call) => commands.includes(calleeOf(file, call).toUpperCase()));
  const isHere = (call: Syntax): boolean => coversLine(file, call, line ?? 0);
  // A transaction is put together on other lines, and a script may have a name of its own.
  const sending = [named.filter(isHere), calls.length > 1 ? named : [], callsIn(file).filter(isHere)].find(
    (some) => some.length > 0,
  );
  const amounts = (sending ?? [])
    .flatMap(argumentsOf)
    .flatMap(amountReader(file))
    .filter(({ value }) => value === sent.amount);
  const isStated = (meant: Ms): boolean => amounts.length > 0 && amounts.every(({ stated }) => stated === meant);
  return [lease / 1000, lease * 1000].find(isStated) ?? null;
}

const hour = 3_600_000;

/** A remark on a fixed lease whose number would be more usual in the other unit. */
export function oddLeaseOf(alone: CodeTrial, lease: Ms): CodeFault | null {
  const isRound = lease % hour === 0 && (lease <= 48 * hour || lease % (24 * hour) === 0);
  if (lease >= 1000 && (lease % 1e6 !== 0 || isRound)) return null;
  const other = shortDuration(lease < 1000 ? lease : lease / 1e6);
  const words = `The lease lasts ${shortDuration(lease / 1000)}. If you meant ${other}, check its unit.`;
  return { line: sentLease(alone, lease)?.request.line ?? null, words };
}

/** The fault, if the lease is about a thousand times longer or shorter than the `ttl` that is known to be meant. */
export function wrongUnitOf(alone: CodeTrial, leases: readonly Ms[], ttl: Ms): CodeFault | null {
  const lease = leases.find((ms) => isThousandfold(ms, ttl));
  if (lease === undefined) return null;
  const sent = sentLease(alone, lease);
  const reason = sent ? `: Redis reads ${sent.amount} as ${sent.amount === lease ? 'milliseconds' : 'seconds'}` : '';
  const words = `The lease lasts ${shortDuration(lease / 1000)}, not ${shortDuration(lease > ttl ? lease / 1e6 : lease)}${reason}.`;
  return { line: (sent?.request ?? requestsOf(alone)[0])?.line ?? null, words };
}

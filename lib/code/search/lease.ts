// How long a program's lock lasts, and whether that is the length which its author meant.
import type { Ms } from '#lib/lock/index.ts';
import { shortDuration } from '#lib/units.ts';
import type { CodeFault } from '../question.ts';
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

const leaseName = /ttl|lease|expir|timeout|lock|duration/i;
const unitNames = {
  ms: /(^|_)ms$|Ms$|MS$|[mM]illi|MILLI/,
  seconds: /(^|_)(s|S|secs?|SECS?)$|Secs?$|(?<!milli_?)seconds/i,
};

/** The numbers that the code gives to names such as `LOCK_TTL_MS`. */
function namedAmounts(text: string, unit: keyof typeof unitNames): readonly number[] {
  const assignments = text.matchAll(
    /\b(\w{1,60})(?:: number)? ?[=:] ?(?:[^\n;,]{1,80}?(?:\?\?|\|\|) ?)?(\d[\d_]*(?: ?\* ?\d[\d_]*){0,4})/g,
  );
  return [...assignments].flatMap(([, name = '', product = '']) => {
    const isMs = unitNames.ms.test(name);
    if (!leaseName.test(name) || (unit === 'ms' ? !isMs : isMs || !unitNames.seconds.test(name))) return [];
    return product.split('*').reduce((all, factor) => all * Number(factor.replaceAll('_', '')), 1);
  });
}

/** In milliseconds: the times that comments state on the lines with this number, such as `3000 // 3 seconds`. */
function statedLeases(text: string, amount: number): readonly Ms[] {
  return text.split('\n').flatMap((line) => {
    const [code = '', comment = ''] = line.slice(0, 300).split(/\/[/*]/);
    const [, count, unit] = /\b(\d+) ?(s|secs?|seconds?|mins?|minutes?)\b/i.exec(comment) ?? [];
    const isLease =
      /ttl|lease|expir|\b[EP]X\b/i.test(code) && code.replaceAll('_', '').match(/\d+/g)?.includes(String(amount));
    return unit && isLease ? Number(count) * (/^s/i.test(unit) ? 1000 : 60_000) : [];
  });
}

const hour = 3_600_000;
/** No lock at work has a lease of so few milliseconds, but many have one of so many seconds. */
const maxMistakenMs = 90;

/**
 * The lease that was meant, if a fixed one is in the wrong unit. The code's names or comments tell, or else the
 * number: 30000 seconds is no round time. `isReal`: the code is no model whose times are all a few milliseconds.
 */
export function meantLease(text: string, lease: Ms, isReal: boolean): Ms | null {
  const ms = namedAmounts(text, 'ms');
  const seconds = namedAmounts(text, 'seconds');
  if (ms.includes(lease) || seconds.includes(lease / 1000)) return null;
  const stated = [lease / 1000, lease * 1000].find((meant) =>
    statedLeases(text, Math.min(lease, meant)).includes(meant),
  );
  if (stated !== undefined) return stated;
  const isRound = lease % hour === 0 && (lease <= 48 * hour || lease % (24 * hour) === 0);
  const isTooLong =
    lease >= 1e6 &&
    (ms.includes(lease / 1000) || seconds.includes(lease / 1e6) || (lease >= 5e6 && lease % 1e6 === 0 && !isRound));
  if (isTooLong) return lease / 1000;
  return seconds.includes(lease) || (lease < 1000 && ms.includes(lease * 1000)) || (isReal && lease <= maxMistakenMs)
    ? lease * 1000
    : null;
}

/** The fault, if the lease is about a thousand times longer or shorter than `ttl`. */
export function wrongUnitOf(alone: CodeTrial, leases: readonly Ms[], ttl: Ms): CodeFault | null {
  const lease = leases.find((ms) => Math.abs(Math.abs(Math.log10(ms / ttl)) - 3) < 0.5);
  if (lease === undefined) return null;
  const amount = String(lease > ttl ? lease / 1000 : lease);
  const requests = requestsOf(alone);
  const request = requests.find(({ calls }) => calls.flat().includes(amount)) ?? requests[0];
  const [unit, meant] = lease > ttl ? ['seconds', lease / 1e6] : ['milliseconds', lease];
  const words = `The lease lasts ${shortDuration(lease / 1000)}, not ${shortDuration(meant)}: Redis reads ${amount} as ${unit}.`;
  return { line: request?.line ?? null, words };
}

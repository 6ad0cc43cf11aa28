// Whether a program means to renew its lease. That must not depend on its success, or the more broken a watchdog is,
// the more its long work would be excused.
import type { CodeRequest, Ms } from '#lib/lock/index.ts';
import type { Sandbox } from '../sandbox/interpreter.ts';
import { type CallSite, callSitesIn, commandsAmong, withCallers } from '../source/lock-code.ts';
import { isInside } from '../source/syntax.ts';
import { aside } from './runner.ts';
import { leasesOf, requestsOf, trial } from './trial.ts';

export type RenewalHabit = {
  /** It means to extend its lease while it works, whether or not it succeeds. */
  readonly renews: boolean;
  /** The line of a timer that repeats during the work and does nothing. It may be a watchdog without its renewal. */
  readonly idleTimer?: number | null;
};

/** In ticks, longer than any timer. */
const endless = 2 ** 28;

/** The work never ends, so each timer fires, however late. Does one send a renewal, or wake code that could? */
export function renewalOf(sandbox: Sandbox, ttl: Ms, lockKey: string | null, lease: Ms): RenewalHabit {
  return aside(sandbox, ttl, (runner): RenewalHabit => {
    const brief = trial(runner, { lockKey, msPerTick: 1, hold: 0 });
    const usual = new Set(sandbox.marks());
    trial(runner, { lockKey, lease, hold: endless, until: endless, maxSteps: 100 });
    const working = runner.histories('A').all.filter((one) => one.works.length > 0 && one.before?.works.length);
    const sent = working.flatMap(requestsOf);
    const known = requestsOf(brief).flatMap(({ calls }) => calls.flatMap((words) => words.slice(1, 3)));
    if (sent.some((request) => mayRenew(request, [...known, lockKey]))) return { renews: true };
    // It releases the lock after a while, or reports its progress.
    if (sent.some(({ calls }) => /\b(del|unlink|[hp]?set(ex)?)\b/i.test(calls.join(' ')))) return { renews: false };

    const marks = new Set(sandbox.marks());
    const calls = sandbox.files.flatMap((file) => callSitesIn(file));
    const isUnusual = ({ mark }: CallSite): boolean => !usual.has(mark);
    const woken = calls.filter((call) => isUnusual(call) && marks.has(call.mark));
    const isAwake = ({ file, node }: CallSite): boolean =>
      woken.some((one) => one.file === file && isInside(node, one.functions[0] ?? one.node));
    const renewals = commandsAmong(calls).filter((call) => isUnusual(call) && !/^(del|unlink|h?incr)/i.test(call.name));
    const renewsAtFirst = leasesOf(brief).length > 1 && working.some(({ before }) => before?.timers.length);
    if (renewsAtFirst || withCallers(calls, renewals).filter(isUnusual).some(isAwake)) return { renews: true };

    const repeated = working.flatMap(({ actions }) => actions).find((action) => action.do === 'timer');
    const isIdle = sent.length === 0 && woken.every(({ name }) => /^(resolve|then|catch|finally)$/.test(name));
    return { renews: false, idleTimer: isIdle ? repeated?.line : null };
  });
}

/** A wrong key may be the mistake. So any expiry counts, and a SET with the lock's key or value among the `known`. */
function mayRenew({ calls }: CodeRequest, known: readonly (string | null)[]): boolean {
  return calls.some(([name = '', ...rest]) =>
    name.includes('SET')
      ? rest.slice(0, 3).some((word) => word !== '1' && known.includes(word))
      : /expire|\bp?h?set(ex)?\b|zadd|getex/i.test(`${name} ${name === 'EVAL' ? rest[0] : ''}`),
  );
}

// Whether a program means to renew its lease. That must not depend on its success, or the more broken a watchdog is,
// the more its long work would be excused.

import { type CodeRequest, codeError, FOREVER, type Ms } from '#lib/lock/index.ts';
import type { Sandbox } from '../sandbox/interpreter.ts';
import { type CallSite, callSitesIn, commandsAmong, withCallers } from '../source/lock-code.ts';
import { isInside, lineAt, nodesIn, textOf } from '../source/syntax.ts';
import { aside, type Runner } from './runner.ts';
import { scaleFor } from './scale.ts';
import { type CodeTrial, leasesOf, requestsOf, trial } from './trial.ts';

export type RenewalHabit = {
  /** It means to extend its lease while it works, whether or not it succeeds. */
  readonly renews: boolean;
  /** How many commands and timers of the work it takes to send the first renewal. */
  readonly actionsToRenew?: number;
  /** The line of a timer that renews nothing, but may be meant to: it is empty, never fires, or sets another key. */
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
    const renewal = sent.find((request) => mayRenew(request, lockKey));
    if (renewal) {
      refuseFineRenewal(runner, lockKey, lease);
      return { renews: true, actionsToRenew: renewal.number - (working[0]?.works[0]?.number ?? 0) };
    }
    const repeated = working.flatMap(({ actions }) => actions).find((action) => action.do === 'timer');
    const owner = requestsOf(brief)
      .flatMap(({ calls }) => calls)
      .find(([, key]) => key === lockKey)?.[2];
    if (sent.some(({ calls }) => calls.some(([name, , value]) => name === 'SET' && value === owner)))
      return { renews: false, idleTimer: repeated?.line };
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

    const isIdle = sent.length === 0 && woken.every(({ name }) => /^(resolve|then|catch|finally)$/.test(name));
    return {
      renews: false,
      idleTimer: (isIdle && repeated?.line) || (setsLeaseAgain(brief) ? lockTimerIn(sandbox, calls) : null),
    };
  });
}

export const setsLeaseAgain = ({ events }: CodeTrial): boolean =>
  (events.leases[0]?.terms ?? []).filter(({ until }) => until < FOREVER).length > 1;

/** The line of a timer whose callback leads to a command. */
function lockTimerIn({ files }: Sandbox, calls: readonly CallSite[]): number | null {
  const names = withCallers(calls, commandsAmong(calls)).map(({ name }) => name);
  const timer = calls.find(
    ({ file, node, name }) =>
      /^set(Timeout|Interval)$/.test(name) && nodesIn(node, /Name$/).some((one) => names.includes(textOf(file, one))),
  );
  const file = files.find((one) => one === timer?.file);
  return timer && file ? file.firstLine + lineAt(file.text, timer.node.from) - 1 : null;
}

/** A tick is cut from the first lease. Rounded to it, a far shorter renewal would seem late although it is on time. */
function refuseFineRenewal(runner: Runner, lockKey: string | null, lease: Ms): void {
  const { events } = trial(runner, { lockKey, msPerTick: 1, hold: endless, until: endless, maxSteps: 50 });
  const [before, last] = (events.leases[0]?.terms.slice(1) ?? []).slice(-2);
  const isOnTime = before && last && 2 * (last.at - before.at) < last.lasts;
  if (isOnTime && lease <= runner.ttl && last.lasts < 4 * scaleFor(lease).msPerTick)
    throw codeError(
      'The first lease is too much longer than a renewed one for the search. Give both one length.',
      null,
    );
}

/** A wrong key may be the mistake, so any expiry counts. */
function mayRenew({ calls }: CodeRequest, lockKey: string | null): boolean {
  return calls.some(([name = '', ...rest]) =>
    name.includes('SET')
      ? rest[0] === lockKey
      : /expire|\bp?h?set(ex)?\b|zadd|getex/i.test(`${name} ${name === 'EVAL' ? rest[0] : ''}`),
  );
}

// Whether a program means to renew its lease. That must not depend on its success, or the more broken a watchdog is,
// the more its long work would be excused.
import type { CodeRequest, Ms } from '#lib/lock/index.ts';
import type { Sandbox } from '../sandbox/interpreter.ts';
import { callSitesIn, commandsAmong, withCallers } from '../source/lock-code.ts';
import { isInside } from '../source/syntax.ts';
import { aside } from './runner.ts';
import { requestsOf, trial } from './trial.ts';

const extendsKey = ({ calls }: CodeRequest): boolean => /expire|\bp?h?set(ex)?\b|zadd|getex/i.test(calls.join(' '));
const deletesKey = ({ calls }: CodeRequest): boolean => /\b(del|unlink)\b/i.test(calls.join(' '));

/** The work never ends, so each timer fires, however late. Does one send a renewal, or wake code that writes? */
export function meansToRenew(sandbox: Sandbox, ttl: Ms, lockKey: string | null, lease: Ms): boolean {
  return aside(sandbox, ttl, (runner) => {
    trial(runner, { lockKey, msPerTick: 1, hold: 0 });
    const usual = new Set(sandbox.marks());
    trial(runner, { lockKey, lease, hold: 2 ** 28, until: 2 ** 28, maxSteps: 100 });
    const sent = runner
      .histories('A')
      .all.filter((one) => one.works.length > 0 && one.before?.works.length)
      .flatMap(requestsOf);
    if (sent.some(extendsKey)) return true;
    if (sent.some(deletesKey)) return false;
    const marks = new Set(sandbox.marks());
    const calls = sandbox.files.flatMap((file) => callSitesIn(file));
    const woken = calls.filter(({ mark }) => marks.has(mark) && !usual.has(mark));
    const unusual = commandsAmong(calls).filter(
      ({ mark, name }) => !usual.has(mark) && !/^(del|unlink|h?incr)/i.test(name),
    );
    return withCallers(calls, unusual).some(({ file, node, mark }) =>
      woken.some((one) => !usual.has(mark) && one.file === file && isInside(node, one.functions[0] ?? one.node)),
    );
  });
}

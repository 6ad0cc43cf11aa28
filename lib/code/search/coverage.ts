// The lock code that no run has reached. Whatever was guessed about how to call a lock, such code prevents “No bug
// found”.

import type { CodeAction } from '#lib/lock/index.ts';
import type { UnrunCode } from '../question.ts';
import type { Sandbox } from '../sandbox/interpreter.ts';
import { type CallSite, callSitesIn, callsParameter, commandsAmong, withCallers } from '../source/lock-code.ts';
import { type CompiledFile, markOf } from '../source/marks.ts';
import { nameOf } from '../source/names.ts';
import { ancestorsOf, isFunction, isInside, lineAt, nodesIn, type Syntax, textOf } from '../source/syntax.ts';
import { grantsBeside } from './coverage/grants.ts';
import { isBookkeeping, isForOtherKey, type LockUse } from './coverage/other-writes.ts';
import { untriedLoopsAround, waysBackTo } from './coverage/work-loops.ts';
import { workStartsBeside } from './coverage/work-starts.ts';
import type { Runner } from './runner.ts';
import { type CodeTrial, requestsOf, trial } from './trial.ts';

type Place = Pick<CallSite, 'file' | 'node'>;
type Known = { readonly runner: Runner; readonly lockKey: string | null; readonly alone: CodeTrial };

/** Without `isSurvey`, faults were left out on purpose, so only the functions that nothing calls count. */
export function unrunIn(sandbox: Sandbox, { runner, lockKey, alone }: Known, isSurvey: boolean): readonly UnrunCode[] {
  const { files, demoNames } = sandbox;
  const marks = new Set(sandbox.marks());
  const calls = files.flatMap((file) => callSitesIn(file));
  const ran = calls.filter(({ mark }) => marks.has(mark));
  const lineOf = ({ file }: Place, offset: number): number =>
    (files.find((one) => one === file)?.firstLine ?? 1) + lineAt(file.text, offset) - 1;
  const callsAt = (actions: readonly CodeAction[]): readonly CallSite[] =>
    ran.filter((call) => {
      const first = lineOf(call, call.node.from);
      const last = lineOf(call, call.node.to);
      return actions.some((one) => 'line' in one && one.line !== null && first <= one.line && one.line <= last);
    });
  const workAt = alone.actions.findIndex((action) => action.do === 'work');
  const requests = requestsOf(alone).filter((one) => one.calls.flat().some((word) => word === lockKey));
  const senders = callsAt(requests);
  const lock: LockUse = {
    key: lockKey,
    files: new Set([...files.slice(0, 1), ...senders.map(({ file }) => file)]),
    clients: senders.map(({ receiver }) => receiver),
    words: requests.flatMap((one) => one.calls.flat()),
  };
  const relevant = calls.filter((call) => !isBookkeeping(call, calls, lock));
  const commands = commandsAmong(relevant).filter((call) => !isForOtherKey(call, lockKey));
  const grants = callsAt(requestsOf({ actions: alone.actions.slice(0, workAt) })).filter((one) =>
    commands.includes(one),
  );
  const taking = withCallers(ran, grants);
  const atWork = callsAt(alone.actions.slice(workAt, workAt + 1));
  const works = atWork.filter(callsParameter);
  // A decorator or an object keeps the work in a variable.
  const starts = works.length > 0 ? works : atWork.filter(({ receiver }) => /^(this)?$/.test(receiver));
  const workNames = [...starts.map(({ name }) => name), sandbox.workName ?? ''].filter(Boolean);
  const own = new Set([
    ...files.filter((file, at) => at === 0 || !isGeneral(file, calls, grants)),
    ...works.map(({ file }) => file),
    taking.at(-1)?.file,
  ]);
  const isDemo = (call: CallSite): boolean =>
    !commands.includes(call) && call.functions.some((one) => demoNames.includes(nameOf(call.file, one)));
  const isOwn = ({ file }: Place): boolean => own.has(file);
  const workStarts = workStartsBeside([...starts, ...taking].filter(isOwn), calls, workNames);
  const unrun = [
    ...withCallers(calls, commands).filter((call) => isOwn(call) && !isDemo(call)),
    ...workStarts.flatMap(({ file, node }) => [node, ...waysBackTo(node)].map((one) => ({ file, node: one }))),
    ...taking.filter(isOwn).flatMap((call) => grantsBeside(call, works).map((node) => ({ file: call.file, node }))),
  ].filter(({ file, node }) => !marks.has(markOf(file, node)));
  const scripts =
    unrun.length === 0 ? files.filter((file) => own.has(file)).flatMap((file) => unsentScripts(file, runner)) : [];

  const found = [...unrun, ...scripts].map((place): UnrunCode => {
    const { file, node } = place;
    const isUnrun = (one: Syntax): boolean => !ran.some((call) => call.file === file && isInside(call.node, one));
    const whole = ancestorsOf(node).findLast((one) => isFunction(one) && nameOf(file, one) && isUnrun(one));
    return { name: whole ? nameOf(file, whole) : null, line: lineOf(place, (whole ?? node).from) };
  });
  if (isSurvey && found.length === 0) {
    const isRetried = (): boolean => trial(runner, { lockKey, workFails: true }).events.beliefs.length > 1;
    const lines = workStarts.flatMap((call) =>
      untriedLoopsAround(call, taking, isRetried).map(({ from }) => lineOf(call, from)),
    );
    return lines.slice(0, 1).map((line) => ({ name: null, line, isLoop: true }));
  }
  return found
    .filter((one, at) => found.findIndex(({ name, line }) => (name ?? line) === (one.name ?? one.line)) === at)
    .filter(({ name }) => isSurvey || (name && !calls.some((call) => call.name === name)))
    .sort((a, b) => a.line - b.line);
}

/** An application's file for all its uses of Redis: it holds the client, or passes the lock's commands on. */
function isGeneral(file: CompiledFile, calls: readonly CallSite[], grants: readonly CallSite[]): boolean {
  const isNamedSo = /(^|\/)(redis|cache)([.-]?(service|client))?\.\w+$/i.test(file.path);
  const loadsClient = ({ name, node }: CallSite): boolean =>
    name === 'require' && /['"](ioredis|iovalkey|redis|@(redis|upstash|vercel)\/.*)['"]/.test(textOf(file, node));
  return (
    !/lock|mutex|lease/i.test(file.path) &&
    calls.some((call) => call.file === file && (isNamedSo || loadsClient(call) || grants.includes(call)))
  );
}

/** Lua scripts that write, and that Redis has never got. */
function unsentScripts(file: CompiledFile, runner: Runner): readonly Place[] {
  const lettersOf = (text: string): string => text.replace(/\\[nrt]|\W/g, '');
  const texts = ['A', 'B', 'C']
    .flatMap((client) => runner.histories(client).all.flatMap(requestsOf))
    .flatMap(({ calls }) => calls.flatMap(([name, text = '']) => (name === 'EVAL' ? text : [])));
  const sent = [...new Set(texts)].map(lettersOf).join();
  return nodesIn(file.top, /^(Template)?String$/)
    .filter((node) => {
      const parts = textOf(file, node).split(/\$\{[^}]*\}/);
      return parts.some(
        (part) => /\bredis\.p?call\W+(?!h?get\b|p?ttl|exists)\w/i.test(part) && !sent.includes(lettersOf(part)),
      );
    })
    .map((node) => ({ file, node }));
}

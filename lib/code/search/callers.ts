// The calls that lead from the lock to a command in an imported file, such as the one that wraps the client.
import type { Ms } from '#lib/lock/index.ts';
import type { Sandbox } from '../sandbox/interpreter.ts';
import { coversLine } from '../source/calls.ts';
import { callSitesIn, withCallers } from '../source/lock-code.ts';
import { lineAt } from '../source/syntax.ts';
import { aside } from './runner.ts';
import { trial } from './trial.ts';

/** The lines in other files that lead to `line` while the lock is taken, the nearest first. */
export function findCallerLines(sandbox: Sandbox, ttl: Ms, line: number): readonly number[] {
  const { files } = sandbox;
  const own = files.findLast(({ firstLine }) => firstLine <= line);
  if (!own || own === files[0]) return [];
  const marks = aside(sandbox, ttl, (runner) => {
    trial(runner, { lockKey: null, crashes: true });
    return sandbox.marks();
  });
  const ran = files.flatMap((file) => callSitesIn(file)).filter(({ mark }) => marks.includes(mark));
  const atLine = ran.filter(({ file, node }) => file === own && coversLine(own, node, line - own.firstLine + 1));
  return withCallers(ran, atLine)
    .filter(({ file }) => file !== own)
    .map(({ file, node }) => (files.find((one) => one === file)?.firstLine ?? 1) + lineAt(file.text, node.from) - 1);
}

// What was guessed or left out when the files were loaded, and could hide a bug.
import { callSitesIn, commandsAmong } from '../source/lock-code.ts';
import { isLocal, targetsIn } from '../source/state.ts';
import { errorIn, isInside, lineAt, type Syntax } from '../source/syntax.ts';
import type { LockProject } from './files/project.ts';
import type { WrapperRun } from './wrapper/harness.ts';

export function gapsIn({ main, modules }: LockProject, { notes }: WrapperRun): readonly string[] {
  const calls = main.demos.length > 0 ? callSitesIn(main) : [];
  const lasting = [...commandsAmong(calls), ...calls.filter(({ name }) => name === 'setInterval')];
  // A demo only uses the lock. These may be part of it, such as a timer that clears old locks.
  const isMoreThanDemo = (demo: Syntax): boolean =>
    lasting.some(({ node }) => isInside(node, demo)) ||
    targetsIn(main, demo).some((target) => !isLocal(main, target, demo));
  const unread = modules.flatMap(({ compiled, path }) => {
    const error = errorIn(compiled);
    return error
      ? `the syntax at ${path ? `${path}:` : 'line '}${lineAt(compiled.text, error.from)} was not understood`
      : [];
  });
  const doubts = modules.flatMap(({ imports, requires }) =>
    imports.flatMap(({ path, doubt }) => (doubt && requires.includes(path) ? doubt : [])),
  );
  return [
    ...new Set(doubts),
    ...unread,
    ...main.demos.filter(isMoreThanDemo).map(({ from }) => `line ${lineAt(main.text, from)} never ran`),
    ...notes.random.map((name) => `${name} is not in the file, and was taken to be random`),
  ];
}

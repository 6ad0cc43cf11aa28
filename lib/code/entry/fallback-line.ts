// Finds the line at which a lock goes on without Redis. An imported file often only reports that Redis is down, so the
// runs with and without Redis are compared.
import { callSitesIn, commandsAmong } from '../source/lock-code.ts';
import { markedIn, markOf } from '../source/marks.ts';
import { lineAt } from '../source/syntax.ts';
import { moduleAt } from './files/project.ts';
import { type Harness, runAside } from './wrapper/harness.ts';

/** The state `label` of the connection is read at `line`. */
export function findFallbackLine(harness: Harness, wrapper: string, label: string, line: number | null): number | null {
  const { project } = harness;
  const reader = moduleAt(project, line ?? 1);
  if (reader === project.main) return line;
  const lines = new Map(
    project.modules.slice(0, project.modules.indexOf(reader)).flatMap(({ compiled }, at) => {
      const before = (project.files[at - 1]?.firstLine ?? 1) - 1;
      return markedIn(compiled).map((node) => [markOf(compiled, node), before + lineAt(compiled.text, node.from)]);
    }),
  );
  const usual = runAside(harness, wrapper).marks;
  const down = runAside(harness, wrapper, label).marks;
  const [withRedis = [], without = []] = [usual, down].map((marks) => marks.filter((mark) => lines.has(mark)));
  const branch = without.find((mark) => !withRedis.includes(mark));
  const skipsOwnCommand = commandsAmong(callSitesIn(reader.compiled)).some(
    ({ mark }) => usual.includes(mark) && !down.includes(mark),
  );
  const lastShared = withRedis[withRedis.findIndex((mark) => !without.includes(mark)) - 1];
  return lines.get(branch ?? (skipsOwnCommand ? '' : (lastShared ?? ''))) ?? line;
}

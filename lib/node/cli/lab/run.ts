// `lab run`: prints one run, a line for each event: time, node, event, token.
import {
  compile,
  natural,
  omissions,
  replay,
  rowsOf,
  run,
  type System,
  scriptOf,
  seeded,
  type Trace,
  traceHash,
} from '#lib/lock/index.ts';
import { UsageError } from '#lib/node/cli/usage-error.ts';
import { flagNotesOf, propertiesOf, scenarioOf } from './asked.ts';
import type { Flags, Print } from './flags.ts';

/** A longer run is cut off, since some client waits forever. */
const maxSteps = 1000;
const faultOdds = 0.1;

export function runCommand(flags: Flags, print: Print): void {
  if (flags.seed !== null && flags.script !== null) throw new UsageError('use --seed or --script, not both');
  const properties = propertiesOf(flags);
  const [property = 'no-lost-update'] = properties;
  const asked = scenarioOf(flags, property);
  const expect = { ...asked.expect, ...Object.fromEntries(properties.map((id) => [id, 'holds' as const])) };
  const scenario = { ...asked, expect };
  const system = compile(scenario);
  const trace = traceOf(flags, system);
  if (trace.stuck) {
    const { index, label, why, offered } = trace.stuck;
    throw new UsageError(
      `move ${index + 1} of the script, '${label}', is ${why}; possible moves: ${offered.join(' | ')}`,
    );
  }
  const rows = rowsOf(trace, system).map(({ gist: _, ...row }) => row);
  const isCalm = flags.given.has('fault') && flags.seed === null && flags.script === null;
  const notes = [
    ...flagNotesOf(flags, property),
    ...(flags.adHoc ? omissions(asked, property, 'unknown').map(({ text }) => text) : []),
    ...(isCalm ? ['--fault has no effect: without --seed or --script, no fault happens.'] : []),
  ];
  if (flags.json) {
    const { violations } = trace;
    const told = { scenario: scenario.id, hash: traceHash(trace), broken: violations, script: scriptOf(trace), rows };
    print(JSON.stringify({ ...told, notes }, null, 2));
    return;
  }
  for (const note of notes) print(note);
  for (const { at, who, what, token, broken } of rows) {
    print(
      `${String(at).padStart(6)} ms  ${(who ?? '').padEnd(8)} ${token === null ? '   ' : `t${token}`.padEnd(3)} ${what}`,
    );
    for (const { words } of broken) print(`           ${' '.repeat(9)}    BROKEN: ${words}`);
  }
  print(`hash ${traceHash(trace)}`);
}

function traceOf({ seed, script }: Flags, system: System): Trace {
  if (script !== null) return replay(system, script);
  return run(system, seed === null ? natural() : seeded(seed, faultOdds), maxSteps);
}

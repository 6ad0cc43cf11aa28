// `lab list`: prints every name that the other commands accept.
import { scenarios } from '#content/scenarios/index.ts';
import {
  type Backend,
  backends,
  compile,
  experiment,
  faultKinds,
  optionTexts,
  properties,
  type Scenario,
  USUAL,
} from '#lib/lock/index.ts';
import type { Flags, Print } from './flags.ts';

export function list({ json }: Flags, print: Print): void {
  const all = {
    scenarios: scenarios.map(({ id, title, backend, expect }) => ({ id, title, lock: backend, expect })),
    locks: Object.values(backends).map((backend) => {
      const { id, title, knobs } = backend;
      return { id, title, nodes: nodesOf(backend), options: knobs };
    }),
    options: optionTexts(),
    faults: faultKinds,
    properties: properties.map(({ id, title, kind }) => ({ id, title, kind })),
  };
  if (json) {
    print(JSON.stringify(all, null, 2));
    return;
  }
  const line = (name: string, text: string) => print(`  ${name.padEnd(26)} ${text}`);
  print('Scenarios');
  for (const { id, title } of all.scenarios) line(id, title);
  print('\nLocks (a fault can name a node, as in pause:1@redis; more clients are C and D)');
  for (const { id, title, nodes, options } of all.locks) {
    line(id, title);
    line('', `nodes: ${nodes.join(', ')}${options.length > 0 ? `; options: ${options.join(', ')}` : ''}`);
  }
  print('\nOptions (as in --option replicas=5; every lock has the first three)');
  for (const { name, help, values } of all.options) line(name, `${help} (${values})`);
  print('\nProperties');
  for (const { id, title } of all.properties) line(id, title);
  print(`\nFaults\n  ${faultKinds.join(', ')}`);
}

/** With the usual settings. */
function nodesOf({ id }: Backend): readonly string[] {
  const { scenario } = experiment({ ...USUAL, lock: id }, 'no-lost-update') as { readonly scenario: Scenario };
  return Object.keys(compile(scenario).actors);
}

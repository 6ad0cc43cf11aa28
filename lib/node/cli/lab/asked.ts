// The scenario that the flags ask for: one of the course by name, or a standard experiment.
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import { compile, experiment, type PropertyId, properties, propertyById, type Scenario } from '#lib/lock/index.ts';
import type { Flags } from '#lib/node/cli/flags.ts';
import { Mistake } from '#lib/node/cli/mistake.ts';

export function scenarioOf(flags: Flags, property: PropertyId): Scenario {
  const [name, ...more] = flags.named;
  if (more.length > 0) throw new Mistake(`name one scenario at a time; remove '${more[0]}'`);
  if (!propertyById(property)) {
    throw new Mistake(`there is no property '${property}'; there are ${properties.map(({ id }) => id).join(', ')}`);
  }
  if (name !== undefined && flags.adHoc) throw new Mistake(`name a scenario or give experiment settings, not both`);
  if (name === undefined) {
    if (!flags.given.has('lock')) throw new Mistake('name a scenario, or choose a lock with --lock');
    const asked = experiment(flags.choices, property);
    if (asked.kind === 'refused') throw new Mistake(asked.why);
    return asked.scenario;
  }
  const found = scenarioById(name);
  if (!found)
    throw new Mistake(`there is no scenario '${name}'; there are ${scenarios.map(({ id }) => id).join(', ')}`);
  const available = compile(found).observers.map(({ id }) => id);
  if (!available.includes(property)) {
    throw new Mistake(
      `'${name}' sets no limit on waiting, which '${property}' needs; choose one of ${available.join(', ')}`,
    );
  }
  return found;
}

/** The properties to check: the one that was asked for, or all that the scenario makes a claim about. */
export function propertiesOf(flags: Flags): readonly PropertyId[] {
  if (flags.property !== null) return [flags.property];
  const scenario = flags.named[0] === undefined ? undefined : scenarioById(flags.named[0]);
  return scenario ? Object.keys(scenario.expect) : ['no-lost-update'];
}

// The scenario that the flags ask for: one of the course by name, or a standard experiment.
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import {
  type BackendOptions,
  backends,
  type Choices,
  compile,
  experiment,
  lockIds,
  type PropertyId,
  properties,
  propertyById,
  type Scenario,
} from '#lib/lock/index.ts';
import { UsageError } from '#lib/node/cli/usage-error.ts';
import type { Flags } from './flags.ts';
import { dashes } from './npm-flags.ts';
import { flagsFor } from './settings/command.ts';
import { idleFlagNotes } from './settings/idle-flags.ts';
import { noSuch } from './suggest.ts';

export function scenarioOf(flags: Flags, property: PropertyId): Scenario {
  const [name, ...more] = flags.named;
  if (more.length > 0) throw new UsageError(`name one scenario at a time; remove '${more[0]}'`);
  if (!propertyById(property))
    throw new UsageError(
      noSuch(
        'property',
        property,
        properties.map(({ id }) => id),
      ),
    );
  if (name !== undefined && flags.adHoc)
    throw new UsageError(`name a scenario or give experiment settings, not both; remove '${name}' or the settings`);
  if (name === undefined) {
    if (!flags.given.has('lock'))
      throw new UsageError(`name a scenario, or choose a lock with --lock; if you did, ${dashes}`);
    return experimentOf(flags.choices, property);
  }
  const found = scenarioById(name);
  if (!found && lockIds.includes(name))
    throw new UsageError(`'${name}' is a lock, not a scenario; did you mean --lock ${name}?`);
  if (!found)
    throw new UsageError(
      noSuch(
        'scenario',
        name,
        scenarios.map(({ id }) => id),
        'npm run lab -- list names them',
      ),
    );
  const available = compile(found).observers.map(({ id }) => id);
  if (!available.includes(property)) {
    throw new UsageError(
      `'${name}' sets no limit on waiting, which '${property}' needs; choose one of ${available.join(', ')}`,
    );
  }
  return found;
}

/** What the flags have selected, and which of them have no effect. */
export function flagNotesOf({ named, choices, notes, given }: Flags, property: PropertyId): readonly string[] {
  return named.length > 0 ? [] : [...notes, ...idleFlagNotes(choices, property, given.has('ttl'))];
}

/** Options that give a lock tokens, or data outside it that tokens can protect. */
const forTokens: readonly Partial<BackendOptions>[] = [
  { token: 'counter' },
  { data: 'outside' },
  { data: 'outside', token: 'counter' },
];

const forLease: readonly Partial<BackendOptions>[] = [{ rowLock: 'lease-row' }];

function experimentOf(choices: Choices, property: PropertyId): Scenario {
  const asked = experiment(choices, property);
  if (asked.kind === 'scenario') return asked.scenario;
  const helps = (options: Partial<BackendOptions>) =>
    experiment({ ...choices, options: { ...choices.options, ...options } }, property).kind === 'scenario';
  const cures = /token|to fence/.test(asked.why) ? forTokens : /to renew/.test(asked.why) ? forLease : [];
  const options = cures.find(helps);
  throw new UsageError(options ? `${asked.why}; it works with ${flagsFor({ options })}` : asked.why);
}

/** The properties to check: those asked for, all that the scenario makes a claim about, or the lock's usual one. */
export function propertiesOf(flags: Flags): readonly PropertyId[] {
  if (flags.properties.length > 0) return flags.properties;
  const scenario = flags.named[0] === undefined ? undefined : scenarioById(flags.named[0]);
  return scenario ? Object.keys(scenario.expect) : [usualProperty(flags.choices)];
}

function usualProperty({ lock, task, options }: Choices): PropertyId {
  if (task === 'charge' || options.key !== undefined) return 'no-double-effect';
  return backends[lock]?.promise ?? 'no-lost-update';
}

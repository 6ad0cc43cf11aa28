// The arguments of `npm test`.
import { parseArgs } from 'node:util';

export const stepNames = ['lint', 'types', 'lessons', 'unit', 'conformance', 'e2e'] as const;
export type StepName = (typeof stepNames)[number];

export type SuiteOptions = {
  readonly mode: 'quick' | 'all' | 'failed' | 'changed';
  /** Empty if none is named. */
  readonly steps: readonly StepName[];
  readonly since: string;
  readonly shard: string | undefined;
  readonly namesSlow: boolean;
};

export const usage = `usage: npm test -- [OPTION]… [${stepNames.join(' | ')}]…
  no option           lint, types, every light test, and the four journeys in a browser
  --all               every test
  --failed            what has failed, until it passes
  --changed[=COMMIT]  the tests that import what has changed since HEAD or COMMIT, and the journeys
  --shard=1/3         with --all: the first of three parts
  --update-slow       names this run’s slow unit tests that lack the tag “slow”`;

/** Throws an error that says what is wrong. */
export function parseOptions(words: readonly string[]): SuiteOptions {
  const { values, positionals } = parseArgs({
    args: words.map((word) => (word === '--changed' ? '--changed=HEAD' : word)),
    allowPositionals: true,
    options: {
      all: { type: 'boolean' },
      failed: { type: 'boolean' },
      changed: { type: 'string' },
      shard: { type: 'string' },
      'update-slow': { type: 'boolean' },
    },
  });
  const { shard, changed, 'update-slow': namesSlow = false } = values;
  const unknown = positionals.find((word) => !stepNames.some((name) => name === word));
  if (unknown !== undefined) throw new Error(`“${unknown}” is not a step. To run a file: npx vitest run FILE`);
  const [mode, other] = (['all', 'failed', 'changed'] as const).filter((name) => values[name] !== undefined);
  if (other) throw new Error(`Choose either --${mode} or --${other}.`);
  if (shard !== undefined) {
    const [, part = 0, parts = 0] = /^([1-9]\d*)\/(\d+)$/.exec(shard)?.map(Number) ?? [];
    if (mode !== 'all' || part < 1 || part > parts) throw new Error('Name a shard like this: --all --shard=1/3');
  }
  const steps = stepNames.filter((name) => positionals.includes(name));
  return { mode: mode ?? 'quick', steps, since: changed || 'HEAD', shard, namesSlow };
}

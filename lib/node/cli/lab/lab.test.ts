// Tests the lab as a user would run it.
// @module-tag slow
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { answer, cells, choicesOf } from '#lib/lock/index.ts';
import { npmRun } from '#lib/testing/npm-run.fixture.ts';
import { UsageError } from '../usage-error.ts';
import { flagNames, readFlags } from './flags.ts';
import { commandExamples } from './help.ts';
import { lab as obey } from './index.ts';
import { progressReporter } from './progress.ts';
import { commandOf } from './settings/command.ts';

async function lab(...words: readonly string[]): Promise<string> {
  const lines: string[] = [];
  await obey(words, (line) => lines.push(line));
  return lines.join('\n');
}
const json = async (...words: readonly string[]) => JSON.parse(await lab(...words, '--json'));

test.each(['check', 'run'])(
  'lab %s lists the available properties if a scenario lacks the given one',
  async (command) => {
    const result = lab(command, 'slow-packet', '--property', 'nobody-stuck');
    await expect(result).rejects.toBeInstanceOf(UsageError);
    await expect(result).rejects.toThrow(
      /sets no limit on waiting.*; choose one of one-believer, .*only-owner-releases, somebody-finishes$/,
    );
  },
);

describe('lab check', () => {
  test('finds the paused holder, gives the number of faults, and its script replays to the same violation', async () => {
    const knobs = ['--lock', 'redis', '--fault', 'pause:1', '--property', 'no-lost-update'];
    const verdict = await json('check', ...knobs);
    expect(verdict).toMatchObject({
      kind: 'violated',
      lock: 'redis',
      property: 'no-lost-update',
      faults: { pause: 1 },
      faultsUsed: 1,
      timing: 'every-ms',
    });
    expect(verdict.states).toBeGreaterThan(100);
    const again = await json('run', ...knobs, '--script', JSON.stringify(verdict.script));
    expect(again.broken).toEqual([
      { property: 'no-lost-update', step: verdict.script.length - 1, words: verdict.words },
    ]);
  });

  test('shows the time of each move of a counterexample, and the end of the lease', async () => {
    const flags = '--lock redis --fault pause:1 --network 1-1 --property one-believer'.split(' ');
    const { script, times } = await json('check', ...flags);
    const { rows } = await json('run', ...flags, '--script', JSON.stringify(script));
    expect(times).toEqual(rows.slice(1).map(({ at }: { at: number }) => at));
    const lines = (await lab('check', ...flags)).split('\n');
    expect(lines).toContain('     2 ms  deliver redis→A: OK token 1  (A counts on its lease until 30 ms)');
    expect(lines.at(-1)).toMatch(/^ {4}3\d ms {2}deliver redis→B: OK token 2/);
  });

  test('says that fencing on reads and writes holds, but that two clients still believe', async () => {
    const knobs = ['--lock', 'redis', '--fence', 'reads-and-writes', '--fault', 'pause:2', '--timing', 'corners'];
    expect(await json('check', ...knobs, '--property', 'no-lost-update')).toMatchObject({
      kind: 'holds',
      faultsUsed: null,
      script: null,
      timing: 'corners',
    });
    expect((await json('check', ...knobs, '--property', 'one-believer')).kind).toBe('violated');
  });

  test('says "unknown" at a bound, and names the bound', async () => {
    const verdict = await json(
      'check',
      '--lock',
      'redis',
      '--fault',
      'pause:1',
      '--property',
      'no-lost-update',
      '--max-states',
      '50',
    );
    expect(verdict).toMatchObject({ kind: 'unknown', stoppedBy: 'states', script: null });
  });

  test('checks all claims of a scenario of the course, and shows the shortest way to break it', async () => {
    const told = await lab('check', 'pause-no-fence');
    expect(told).toContain('one-believer: violated');
    expect(told).toContain('Broken with one fault');
    expect(told).toContain('pause A for 60 ms');
    const all = (await json('check', 'pause-no-fence')) as { property: string; kind: string }[];
    expect(all.length).toBeGreaterThan(1);
  });

  test('uses the given target and length for a fault', async () => {
    const verdict = await json('check', '--lock', 'redis', '--fault', 'pause:1@B=45', '--property', 'one-believer');
    expect(verdict.script.some((line: string) => line.startsWith('pause B for 45 ms'))).toBe(true);
  });
});

describe('an answer includes its command', () => {
  const parsed = (command: string) => {
    const [npm, run, lab, dashes, check, ...words] = command.split(' ');
    expect([npm, run, lab, dashes, check]).toEqual(['npm', 'run', 'lab', '--', 'check']);
    return readFlags(words);
  };

  test('the command of every cell of the matrix asks the same question as the cell', () => {
    const lockless = ['conditional-update', 'unique-constraint', 'idempotency-key', 'queue'];
    for (const cell of cells()) {
      const { choices, properties } = parsed(commandOf(choicesOf(cell), cell.property));
      // Beside a clock fault, the command names the usual kind of SQL lock, or it would select a lease row.
      const { rowLock: _, ...options } = choices.options;
      const asked = choices.options.rowLock === 'for-update' ? { ...choices, options } : choices;
      expect({ asked, properties }).toEqual({ asked: choicesOf(cell), properties: [cell.property] });
    }
    expect(cells().some(({ lock }) => lockless.includes(lock))).toBe(true);
  });

  test('the command for any flags does too', async () => {
    const words = [
      '--lock',
      'redis',
      '--clients',
      '3',
      '--ttl',
      '20',
      '--hold',
      '4',
      '--renew',
      '5',
      '--release',
      'blind',
      '--fence',
      'writes',
      '--recheck',
      'no',
      '--margin',
      '2',
      '--on-lost',
      'ignore',
      '--bound',
      '9',
      '--patience',
      '60',
      '--network',
      '1-1',
      '--stagger',
      '1',
      '--within',
      '90',
      '--task',
      'book',
      '--fault',
      'pause:1@A,B=45',
      '--fault',
      'clockRate:1@redis=3/2',
      '--fault',
      'loss-in:2',
      '--option',
      'retry=10-20',
      '--option',
      'durable=true',
      '--option',
      'timeout=forever',
      '--property',
      'one-believer',
      '--timing',
      'earliest',
      '--max-states',
      '500',
    ];
    const { choices } = readFlags(words);
    expect(parsed(commandOf(choices, 'one-believer')).choices).toEqual(choices);
    const first = await json('check', ...words);
    expect(first).toMatchObject({ choices });
    expect(parsed(first.command).choices).toEqual(choices);
  });

  test('so does the command for a scenario', async () => {
    const { command, choices } = (await json('check', 'pause-no-fence'))[0];
    expect(choices).toBeNull();
    expect(await json('check', ...command.split(' ').slice(5))).toMatchObject({ scenario: 'pause-no-fence' });
  });

  test('and a cell gives the same answer as its command', async () => {
    const cell = cells().find(
      ({ row, trouble, fenced }) => row === 'sql-outside' && trouble === 'partition' && !fenced,
    );
    if (!cell) throw new Error('there is no such cell');
    const found = answer(cell);
    const again = await json('check', ...commandOf(found.choices, cell.property).split(' ').slice(5));
    if (found.kind === 'refused') throw new Error(found.why);
    expect(again).toMatchObject({ kind: found.verdict.kind, states: found.verdict.states });
  });
});

describe('a weak verdict says so', () => {
  const quiet = ['--network', '1-1', '--timing', 'corners', '--property', 'no-lost-update'];

  test('if no client can finish', async () => {
    const dead = ['--lock', 'redis', '--fault', 'crash:2', ...quiet];
    expect(await lab('check', ...dead)).toContain('no client finishes');
    expect((await json('check', ...dead)).note).toContain('this result says little');
    expect((await json('check', '--lock', 'redis', '--fault', 'crash:1', ...quiet)).note).toBeNull();
  });

  test('and if it stopped at a bound, with suggestions', async () => {
    const told = await lab('check', '--lock', 'redis', '--clients', '3', '--max-states', '50', '--fault', 'pause:1');
    expect(told).toContain(
      'The search may finish with a fixed network (--network 1-1), fewer clients (--clients 2), --timing corners or --max-states 500.',
    );
  });
});

describe('progress', () => {
  const heard = (isTTY: boolean, times: readonly number[]) => {
    const said: string[] = [];
    let at = 0;
    const { tell, done } = progressReporter({ isTTY, write: (text) => said.push(text) }, () => at);
    for (const time of times) {
      at = time;
      tell(`at ${time}`);
    }
    done();
    return said;
  };

  test('is one line that changes on a terminal, and is gone at the end', () => {
    expect(heard(true, [100, 300, 350, 600])).toEqual(['\r\u001b[Kat 300', '\r\u001b[Kat 600', '\r\u001b[K']);
  });

  test('in a log begins after two seconds, with a line now and then', () => {
    expect(heard(false, [100, 1900])).toEqual([]);
    expect(heard(false, [1999, 2001, 3000, 4100])).toEqual(['at 2001\n', 'at 4100\n']);
  });
});

describe('lab run', () => {
  test('prints a run line by line, the same for the same seed, with the hash of the trace', async () => {
    const first = await lab('run', 'pause-no-fence', '--seed', '3');
    expect(first).toMatch(/\d+ ms {2}A +.*believes that it holds the lock with token 1/);
    expect(first).toMatch(/hash [0-9a-z]{14}/);
    expect(await lab('run', 'pause-no-fence', '--seed', '3')).toBe(first);
    expect(await lab('run', 'pause-no-fence', '--seed', '4')).not.toBe(first);
  });
});

describe('lab list and --help', () => {
  test('name everything that the commands accept', async () => {
    const { locks, faults, properties, scenarios } = await json('list');
    expect(locks.map(({ id }: { id: string }) => id)).toEqual(expect.arrayContaining(['none', 'redis']));
    expect(faults).toContain('clockJump');
    expect(properties.map(({ id }: { id: string }) => id)).toContain('one-believer');
    expect(scenarios.length).toBeGreaterThan(10);
    const help = await lab('check', '--help');
    for (const name of ['--fence', '--fault', 'nobody-stuck', 'redis']) expect(help).toContain(name);
  });

  test('list names the nodes and the options of each lock', async () => {
    expect(await lab('list')).toContain(
      'nodes: A, B, broker, consumer1, consumer2, database; options: idleTimeout, token',
    );
  });

  test('each command has a help of its own, with only its flags', async () => {
    for (const command of Object.keys(commandExamples)) {
      const help = await lab(command, '--help');
      expect(help).toMatch(new RegExp(`^npm run lab -- ${command}.*Examples:`, 's'));
      expect(help.includes('--seed')).toBe(command === 'run');
      expect(help.includes('--max-states')).toBe(command === 'check');
      expect(await lab('help', command)).toBe(help);
    }
  });

  test.each(commandExamples.check ?? [])('the example of check runs and shows its point: %s', async (shows, words) => {
    const reports = [await json('check', ...words.split(' '))].flat();
    expect(reports[0].kind).toBe(/sent twice/.test(shows) ? 'holds' : 'violated');
    const fix = shows.split('fix: ')[1];
    if (fix === undefined) return;
    const mended = `${words.replace(' --option reconnect=adopt-node', '')} ${fix}`;
    expect((await json('check', ...mended.split(' '))).kind).toBe('holds');
  });

  test.each(commandExamples.run ?? [])('the example of run runs: %s', async (_, words) => {
    const split = (words.match(/'[^']*'|\S+/g) ?? []).map((word) => word.replaceAll("'", ''));
    expect(await lab('run', ...split)).toContain('runs: acquire');
  });
});

describe('a flag with several values', () => {
  const faults = [
    { kind: 'pause', atMost: 1, target: ['A', 'B'], lasts: 45 },
    { kind: 'crash', atMost: 1 },
  ];

  test.each([
    [['--fault', 'pause:1@A,B=45', '--fault', 'crash:1']],
    [['--fault', 'pause:1@A,B=45', 'crash:1']],
    [['--fault', 'pause:1@A,B=45,crash:1']],
    [['--fault', 'pause:1@A,B=45,', 'crash:1']],
    [['--fault=pause:1@A,B=45 crash:1']],
  ])('can be written as %j', (words) => {
    expect(readFlags(words)).toMatchObject({ choices: { faults }, named: [] });
  });

  test('leaves the name of a scenario alone', () => {
    const flags = readFlags(['--property', 'one-believer', 'one-holder,no-lost-update', 'pause-no-fence']);
    expect(flags).toMatchObject({
      properties: ['one-believer', 'one-holder', 'no-lost-update'],
      named: ['pause-no-fence'],
    });
  });

  test.each([
    ['1.5', [3, 2]],
    ['0.75', [3, 4]],
    ['2', [2, 1]],
    ['3/2', [3, 2]],
  ])('a clock rate of %s is %j', (text, rate) => {
    expect(readFlags(['--fault', `clockRate:1@redis=${text}`]).choices.faults[0]?.rate).toEqual(rate);
  });

  test('any words give flags or a refusal in one line', async () => {
    const pieces = [
      'pause',
      ':1',
      '@A',
      ',',
      ' ',
      '=',
      '1.5',
      '-in',
      'clockRate',
      'replicas',
      '__proto__',
      '--',
      '-',
      '/',
      'é',
    ];
    const value = fc.array(fc.constantFrom(...pieces), { maxLength: 5 }).map((parts) => parts.join(''));
    const word = fc.oneof(value, fc.constantFrom(...flagNames.map((flag) => `--${flag}`)));
    await fc.assert(
      fc.property(fc.array(word, { maxLength: 6 }), (words) => {
        try {
          readFlags(words);
        } catch (error) {
          expect(error).toBeInstanceOf(UsageError);
          expect((error as UsageError).message).not.toContain('\n');
        }
      }),
      { seed: 18, numRuns: 2000 },
    );
  });
});

test.each([
  [['dance'], /there is no command 'dance'; there are list, run, check, matrix/],
  [['check'], /name a scenario, or choose a lock/],
  [['check', 'no-such-scenario'], /there is no scenario 'no-such-scenario'; npm run lab -- list names them/],
  [['check', '--lock', 'paper'], /there is no lock 'paper'; there are none, /],
  [['check', '--lock', 'redis', '--fault', 'earthquake:1'], /there is no fault 'earthquake'; there are pause, /],
  [['check', '--lock', 'redis', '--fault', 'pause'], /needs a count; did you mean 'pause:1'/],
  [
    ['check', '--lock', 'redis', '--fault', 'pause:1@Z'],
    /targets 'Z', which does not exist; the nodes are A, B, redis, store/,
  ],
  [['check', '--lock', 'redis', '--fault', 'failover:1'], /'redis' has nothing that a failover could affect/],
  [['check', '--lock', 'redis', '--property', 'luck'], /there is no property 'luck'/],
  [['check', '--lock', 'redis', '--ttl', 'soon'], /--ttl must be forever or a whole number/],
  [['check', '--lock', 'redis', '--clients', '9'], /clients must be 1 to 4/],
  [['check', '--lock', 'redis', '--renew', '30'], /renew must be none, third/],
  [['check', '--lock', 'redis', '--option', 'replicas'], /--option must be like replicas=5/],
  [['check', '--lock', 'redis', '--option', 'luck=5'], /there is no option 'luck'/],
  [['check', '--lock', 'redis', '--option', 'timeout=soon'], /timeout must be whole milliseconds/],
  [['check', '--lock', 'none', '--fence', 'writes'], /the backend 'none' gives none/],
  [['chek'], /did you mean 'check'/],
  [['check', 'pause-no-fense'], /did you mean 'pause-no-fence'/],
  [['check', 'redis'], /did you mean --lock redis/],
  [['check', '--lock'], /--lock needs a value/],
  [['check', '--lock', '--fault', 'pause:1'], /--lock needs a value/],
  [['check', '--lock', 'postgres'], /did you mean 'sql'/],
  [['check', '--lock', 'k8s'], /did you mean 'kubernetes-lease'/],
  [['check', '--lock', 'ZooKeeper'], /did you mean 'zookeeper'/],
  [['check', '--lock', 'constructor'], /there is no lock 'constructor'/],
  [['check', '--lock', 'redis', '--propery', 'one-believer'], /did you mean --property\? .* check --help/],
  [['check', '--lock', 'semaphore', '--holders=3'], /did you mean --option holders=3/],
  [['check', '--lock', 'redis', '--option', 'ttl=5'], /did you mean the flag --ttl/],
  [['check', '--lock', 'redis', '--fault', 'pause:1,crahs:1'], /no fault 'crahs'; did you mean 'crash'/],
  [['check', '--lock', 'redis', '--property', 'one-believer,deadlock'], /did you mean 'nobody-stuck'/],
  [['check', '--lock', 'dynamodb', '--fence', 'writes'], /gives none; it works with --option token=counter$/],
  [['check', '--lock', 'sql', '--fence', 'writes'], /it works with --option data=outside --option token=counter$/],
  [['check', '--lock', 'etcd', '--ttl', 'forever'], /the simulated 'etcd' always expires; .* use redis, /],
  [['check', '--lock', 'redis', '--loud'], /there is no flag --loud; see npm run lab -- check --help/],
  [
    ['run', 'pause-no-fence', '--script', '["B: dance"]'],
    /move 1 of the script, 'B: dance', is not offered; possible moves: A: acquire/,
  ],
  [['check', '--lock', 'redis', '--max-states', '-1'], /--max-states must be a whole number, not '-1'/],
  [['run', 'pause-no-fence', '--seed', '-1'], /--seed must be a whole number, not '-1'/],
  [['check', '--lock', 'redis', '--option', 'retry=0'], /retry must be .* such as 10-20/],
  [['check', '--lock', 'redis', '--bound', '0'], /^bound must be/],
  [['check', '--lock', 'redis', '--lock', 'etcd'], /--lock is given twice/],
  [['check', '--lock', 'sql', '--option', 'data=inside', '--option', 'data=outside'], /each option once/],
  [['check', '--lock', 'redis', '--release', 'safe', '--option', 'release=delete'], /not both/],
  [['check', 'pause-no-fence', '--seed', '1'], /lab check does not know --seed/],
  [['run', 'pause-no-fence', '--max-states', '5'], /lab run does not know --max-states/],
  [['matrix', 'extra'], /lab matrix takes no name; remove 'extra'/],
  [['list', 'extra'], /lab list takes no name/],
  [['check', '--lock', 'queue', '--margin', '5'], /'queue' takes no lock, so --margin would change nothing/],
  [['check', '--lock', 'mutex', '--recheck', 'no'], /no deadline, so --recheck would change nothing/],
  [['check', '--lock', 'redis', '--fault', 'restart:1'], /as in crash:1/],
  [['check', '--lock', 'redis', '--fault', 'crash:0'], /a count of 0/],
  [['check', '--lock', 'redis', '--fault', 'crash:1=5'], /a crash has no length/],
  [['check', '--lock', 'redis', '--fault', 'pause-in:1'], /a pause has no direction/],
  [['check', '--lock', 'redis', '--fault', 'clockRate:1@redis=0'], /needs rates/],
  [['check', '--lock', 'redis', '--fault', 'pause:1', '--fault', 'pause:1@B'], /as in pause:1@A,B/],
  [['check', '--lock', 'redis', '--fault', 'pause:1@A,'], /each target once/],
  [['run', 'pause-no-fence', '--script', '["'], /--script must be a JSON list/],
  [['run', 'pause-no-fence', '--seed', '1', '--script', 'A: acquire'], /use --seed or --script, not both/],
] as const)('lab %j is refused in one line', async (words, message) => {
  const refusal = await obey(words, () => {}).catch((error: unknown) => error);
  expect(refusal).toBeInstanceOf(UsageError);
  expect((refusal as UsageError).message).toMatch(message);
  expect((refusal as UsageError).message).not.toContain('\n');
});

describe('as a separate process', () => {
  const root = path.resolve(import.meta.dirname, '../../../..');
  const start = (...words: readonly string[]) =>
    spawnSync(
      process.execPath,
      ['--import', './lib/node/install/typescript.mjs', 'lib/node/cli/lab/main.ts', ...words],
      {
        cwd: root,
        encoding: 'utf8',
      },
    );

  test('the lab prints to stdout and ends with 0', () => {
    const { status, stdout, stderr } = start('list', '--json');
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(JSON.parse(stdout).locks.length).toBeGreaterThan(1);
  });

  test.each([
    ['check --lock redis --fault pause:1', 'npm has taken the flags, such as --fault'],
    ['check --lock redis', 'choose a lock with --lock'],
  ])('npm run lab %s says that the -- is missing', (words, cause) => {
    const { status, stderr } = npmRun(['lab', words], { cwd: root });
    expect(status).toBe(2);
    expect(stderr).toContain(cause);
    expect(stderr).toContain('put -- after "npm run lab"');
  });

  test('the lab prints a mistake to stderr and ends with 2', () => {
    const { status, stdout, stderr } = start('check', '--lock', 'paper');
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr.trim().split('\n')).toHaveLength(1);
  });
});

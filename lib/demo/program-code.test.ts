import { expect, test } from 'vitest';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import { type Choices, experiment, type Program, USUAL } from '#lib/lock/index.ts';
import { codeOf } from './program-code.ts';

function linesOf(choices: Partial<Choices>): readonly string[] {
  const made = experiment({ ...USUAL, ...choices }, 'no-lost-update');
  if (made.kind === 'refused') throw new Error(made.why);
  return codeOf(made.scenario, made.scenario.clients.A);
}

test('the lines that an if guards are indented', () => {
  expect(linesOf({}).join('\n')).toBe(
    [
      'const lease = await lock.acquire({ ttl: 30_000 });',
      'const n = await store.read();',
      'const next = n + 1;',
      'if (lease.stillMine())',
      '  await store.write(next, lease.token);',
      'await lock.release(lease);',
    ].join('\n'),
  );
});

test('an if that guards more than one line has braces, and each brace is closed', () => {
  expect(linesOf({ task: 'book' }).join('\n')).toBe(
    [
      'const lease = await lock.acquire({ ttl: 30_000 });',
      'const seat = await store.read();',
      'if (seat.available) {',
      '  await fillIn(form);',
      '  if (lease.stillMine())',
      '    await store.write(taken, lease.token); // ticket',
      '}',
      'await lock.release(lease);',
    ].join('\n'),
  );
});

test('without the work and the check of the clock, no brace is left over', () => {
  const code = linesOf({ task: 'book', hold: 0, recheck: false });
  expect(code.join('\n')).not.toMatch(/[{}]$/m);
  expect(code[3]).toBe('  await store.write(taken, lease.token); // ticket');
});

test('an if that ends the program by itself guards nothing', () => {
  const careful: Program = {
    name: 'careful',
    lines: [
      { text: 'if (!lease.stillMine()) return;', run: { op: 'stillMine', else: 2 } },
      { text: 'await store.write(next);', run: { op: 'write' } },
    ],
  };
  expect(codeOf(scenarioById('pause-no-fence'), careful)).toEqual(careful.lines.map(({ text }) => text));
});

test.each(scenarios)(
  '$id: each line keeps its text, every brace is closed, and no if is without its line',
  (scenario) => {
    for (const program of new Set(Object.values(scenario.clients))) {
      const code = codeOf(scenario, program);
      expect(code).toHaveLength(program.lines.length);
      program.lines.forEach(({ text }, at) => {
        for (const part of [text].flat()) if (typeof part === 'string') expect(code[at]).toContain(part.trim());
      });
      const lines = code.join('\n').split('\n');
      const opened = lines.filter((line) => / \{$/.test(line)).length;
      expect(lines.filter((line) => line.trim() === '}')).toHaveLength(opened);
      lines.forEach((line, at) => {
        if (/^\s*if \(.*\)( \{)?$/.test(line))
          expect(lines[at + 1]).toMatch(new RegExp(`^${/^\s*/.exec(line)} {2}\\S`));
      });
    }
  },
);

test.each<[Partial<Choices>, string]>([
  [{ ttl: 45, renew: 15 }, 'const lease = await lock.acquire({ ttl: 45_000, renewEvery: 15_000 });'],
  [{ twoLocks: 'same-order' }, "const lease = await lock.acquireInOrder(['lock', 'other'], { ttl: 30_000 });"],
  [{ lock: 'zookeeper', renew: 'none' }, 'const session = await lock.acquire({ sessionTimeout: 30_000 });'],
  [{ lock: 'sql' }, 'const tx = await lock.acquire();'],
  [{ lock: 'none' }, '// no lock to take'],
])('the first line follows the settings %j', (choices, line) => {
  expect(linesOf(choices)[0]).toBe(line);
});

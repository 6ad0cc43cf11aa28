// Which folder may import which. CONTRIBUTING.md has the map.
import path from 'node:path';
import { expect, test } from 'vitest';
import { importsOf, isTest, read, sources } from './sources.fixture.ts';

const within = (parent: string, names: string): string[] => names.split(' ').map((name) => `${parent}/${name}`);

/** A folder imports only from those named before it. Loose files of `lib` and `lib/node` count as their folder. */
const floors = [
  'lib',
  ...within('lib', 'lock story code diagram cards plan practice wizard find demo quiz progress puzzles sync'),
  'content',
  'lib/browser',
  'lib/node',
  ...within('lib/node', 'install settings reading anki course model store data-file import-reader server cli'),
  ...within(
    'components',
    'ui sync sources story diagram question demo plan quiz cards design puzzles code practice lessons wizard',
  ),
  ...within('components', 'progress account home offline shell'),
  'app',
  'prisma',
  'lib/testing',
  'e2e',
];

function floorOf(file: string): number {
  const isOn = (floor: string) =>
    /^lib(\/node)?$/.test(floor) ? path.dirname(file) === floor : file.startsWith(`${floor}/`);
  return floors.findIndex(isOn);
}

const source = sources.filter((file) => !isTest(file));
const imports = source.flatMap((file) => importsOf(file).map((target) => [file, target] as const));
const where = (isWrong: (file: string, target: string) => boolean): string[] =>
  imports.filter(([file, target]) => isWrong(file, target)).map((pair) => pair.join(' → '));

function circlesIn(edges: readonly (readonly [string, string])[]): string[] {
  const circles: string[] = [];
  const done = new Set<string>();
  const walk = (from: string, trail: readonly string[]) => {
    if (trail.includes(from)) circles.push([...trail.slice(trail.indexOf(from)), from].join(' → '));
    if (done.has(from) || trail.includes(from)) return;
    for (const [start, to] of edges) if (start === from) walk(to, [...trail, from]);
    done.add(from);
  };
  for (const [from] of edges) walk(from, []);
  return circles;
}

test('every file is on a floor, and imports only go down', () => {
  expect(source.filter((file) => floorOf(file) < 0)).toEqual([]);
  expect(where((file, target) => floorOf(target) > floorOf(file))).toEqual([]);
});

test('the server does not import the browser, and components import neither the server nor the store', () => {
  expect(where((file, target) => file.startsWith('lib/node/') && target.startsWith('lib/browser/'))).toEqual([]);
  expect(where((file, target) => /^components\//.test(file) && /^lib\/node\/(?!course)/.test(target))).toEqual([]);
});

test('no files import each other in a circle', { tags: 'slow' }, () => {
  expect(
    circlesIn([
      ['a', 'b'],
      ['b', 'a'],
    ]),
  ).toEqual(['a → b → a']);
  expect(circlesIn(sources.flatMap((file) => importsOf(file).map((target) => [file, target])))).toEqual([]);
});

test('no folders within a floor import each other in a circle, nor a folder and its parent’s files', () => {
  const edges = imports.flatMap((pair) => {
    const [from, to] = pair.map((file) => path.dirname(file).split('/'));
    if (from.join() === to.join() || floorOf(pair[0]) !== floorOf(pair[1])) return [];
    const common = [...from, ''].findIndex((name, at) => name !== to[at]);
    return [[from, to].map((folder) => folder.slice(0, common + 1).join('/'))];
  });
  expect(edges.length).toBeGreaterThan(100);
  expect(circlesIn(edges)).toEqual([]);
});

test('no folder has more than 21 loose source files', () => {
  const folders = source.map((file) => path.dirname(file));
  expect([...new Set(folders)].filter((one) => folders.filter((other) => other === one).length > 21)).toEqual([]);
});

test('files outside lib/lock import only its index', () => {
  const inside = sources.flatMap((file) =>
    file.startsWith('lib/lock/')
      ? []
      : importsOf(file)
          .filter((target) => target.startsWith('lib/lock/') && target !== 'lib/lock/index.ts')
          // A lesson fetches single backends.
          .filter((target) => !(file.endsWith('/load-backend.ts') && target.startsWith('lib/lock/backends/')))
          .map((target) => `${file} → ${target}`),
  );
  expect(inside).toEqual([]);
});

const product = source.filter((file) => !file.startsWith('e2e/'));
const sql = /\b(SELECT .+ FROM|INSERT (OR \w+ )?INTO|DELETE FROM|UPDATE \S+ SET|PRAGMA) /;

test.each([
  // An Anki file is a database too. The course and the engine quote SQL as their subject.
  ['Prisma and SQLite', /from '(@prisma\/|better-sqlite3|.*store\/generated)/, /^lib\/node\/(store|anki)\//],
  ['SQL', sql, /^(lib\/(node\/store|node\/anki|lock|demo|practice)|content)\//],
  ['the browser’s storage', /\b(localStorage|sessionStorage|indexedDB)[.)]|from 'idb/, /^lib\/browser\//],
  ['crypto.randomUUID, which plain HTTP lacks,', /\bcrypto\.randomUUID\(/, /^lib\/node\//],
])('only its own folder knows %s', (_, pattern, allowed) => {
  expect(product.filter((file) => !allowed.test(file) && pattern.test(read(file)))).toEqual([]);
});

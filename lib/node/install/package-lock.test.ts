// The lock file has to work on every machine, not only on the one that wrote it.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

type Entry = { readonly resolved?: string; readonly optionalDependencies?: object };

const packages: Record<string, Entry> = JSON.parse(readFileSync('package-lock.json', 'utf8')).packages;

test('no package is tied to the address of a registry', () => {
  expect(Object.keys(packages).filter((folder) => packages[folder]?.resolved)).toEqual([]);
});

test('the binaries for other systems are listed, which npm drops if its registry lacks them', () => {
  const listed = new Set(Object.keys(packages).map((folder) => folder.split('node_modules/').at(-1)));
  const optional = Object.values(packages).flatMap((entry) => Object.keys(entry.optionalDependencies ?? {}));
  expect(optional.filter((name) => !listed.has(name))).toEqual([]);
});

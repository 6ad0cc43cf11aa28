// The lock file has to work on every machine, not only on the one that wrote it.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

type Entry = { readonly resolved?: string; readonly optional?: true; readonly optionalDependencies?: object };

const packages: Record<string, Entry> = JSON.parse(readFileSync('package-lock.json', 'utf8')).packages;

test('no package is tied to the address of a registry', () => {
  expect(Object.keys(packages).filter((folder) => packages[folder]?.resolved)).toEqual([]);
});

// Prisma's adapter asks for version 12, which must be compiled.
test('there is one SQLite driver, and it needs no install script', () => {
  const drivers = Object.entries(packages).filter(([folder]) => /node_modules\/better-sqlite3[^/]*$/.test(folder));
  expect(drivers.map(([, { hasInstallScript }]) => hasInstallScript)).toEqual([undefined]);
});

test('the binaries for other systems are listed, which npm drops if its registry lacks them', () => {
  const listed = new Set(Object.keys(packages).map((folder) => folder.split('node_modules/').at(-1)));
  const optional = Object.values(packages).flatMap((entry) => Object.keys(entry.optionalDependencies ?? {}));
  expect(optional.filter((name) => !listed.has(name))).toEqual([]);
});

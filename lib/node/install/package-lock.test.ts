// The lock file has to work on every machine, not only on the one that wrote it.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

type Entry = { readonly resolved?: string; readonly optional?: true; readonly optionalDependencies?: object };

const packages: Record<string, Entry> = JSON.parse(readFileSync('package-lock.json', 'utf8')).packages;

test('no package is tied to the address of a registry', () => {
  expect(Object.keys(packages).filter((folder) => packages[folder]?.resolved)).toEqual([]);
});

// An install from git runs their scripts in its clone, and fails if a package that is not optional needs one.
test('an install goes on if a SQLite driver cannot be compiled', () => {
  const drivers = Object.entries(packages).filter(([folder]) => /node_modules\/better-sqlite3[^/]*$/.test(folder));
  expect(drivers.map(([, { optional }]) => optional)).toEqual([true, true]);
});

test('the binaries for other systems are listed, which npm drops if its registry lacks them', () => {
  const listed = new Set(Object.keys(packages).map((folder) => folder.split('node_modules/').at(-1)));
  const optional = Object.values(packages).flatMap((entry) => Object.keys(entry.optionalDependencies ?? {}));
  expect(optional.filter((name) => !listed.has(name))).toEqual([]);
});

test('package.json itself lists each binary of an installed Fencepost as optional, or npm 10 installs them all', () => {
  const binaries = Object.entries(packages).filter(([, { dev, os, cpu }]) => !dev && (os || cpu));
  expect(binaries.length).toBeGreaterThan(0);
  expect(packages[''].optionalDependencies).toMatchObject(
    Object.fromEntries(binaries.map(([folder, { version }]) => [folder.replace('node_modules/', ''), version])),
  );
});

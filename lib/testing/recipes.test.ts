// Follows the recipes in a copy of the project: puts every example in its place, then runs the commands that belong
// to them. The rules for lessons are tested on its lesson, card and questions in lib/node/course (course.fixture.ts).
// @module-tag slow

import { spawnSync } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { needsUnix } from '../../e2e/support/programs.ts';
import { type Example, examples } from './recipes.fixture.ts';

vi.setConfig({ testTimeout: 240_000, hookTimeout: 60_000 });

const root = path.resolve(import.meta.dirname, '../..');
const copy = mkdtempSync(path.join(os.tmpdir(), 'fencepost-recipes-'));
const files = examples.filter((example): example is Example & { file: string } => example.file !== undefined);
const commands = examples.filter(({ language }) => language === 'sh').flatMap(({ text }) => text.trim().split('\n'));

/**
 * A `diff` block shows existing lines, and with a plus the lines to add. Other blocks are new files, or are added to
 * the end of one.
 */
function putInPlace({ language, file, text }: Example & { file: string }): void {
  const target = path.join(copy, file);
  if (language !== 'diff') {
    mkdirSync(path.dirname(target), { recursive: true });
    appendFileSync(target, existsSync(target) ? `\n${text}` : text);
    return;
  }
  const lines = text.split('\n').filter(Boolean);
  const before = lines.filter((line) => !line.startsWith('+')).map((line) => line.slice(1));
  const old = readFileSync(target, 'utf8');
  if (!old.includes(before.join('\n'))) throw new Error(`${file} has no lines\n${before.join('\n')}`);
  writeFileSync(
    target,
    old.replace(before.join('\n'), () => lines.map((line) => line.slice(1)).join('\n')),
  );
}

beforeAll(() => {
  for (const name of [
    'app',
    'components',
    'content',
    'lib',
    'prisma',
    'next.config.mjs',
    'package.json',
    'package-lock.json',
    'tsconfig.json',
    'biome.json',
    'vitest.config.ts',
  ]) {
    cpSync(path.join(root, name), path.join(copy, name), { recursive: true });
  }
  // Otherwise the copy parses every lesson again.
  if (existsSync(path.join(root, 'dist/trees')))
    cpSync(path.join(root, 'dist/trees'), path.join(copy, 'dist/trees'), { recursive: true });
  // The unit tests start PostgreSQL with these.
  for (const name of ['e2e/suite', 'e2e/support', 'e2e/conformance/servers']) {
    cpSync(path.join(root, name), path.join(copy, name), { recursive: true });
  }
  // Links each package separately, so that a command of the copy that installs packages does not change those of the
  // project.
  mkdirSync(path.join(copy, 'node_modules'));
  for (const name of readdirSync(path.join(root, 'node_modules'))) {
    symlinkSync(path.join(root, 'node_modules', name), path.join(copy, 'node_modules', name));
  }
  for (const example of files) putInPlace(example);
});

afterAll(() => rmSync(copy, { recursive: true, force: true }));

describe('following the manual', needsUnix('sh'), () => {
  for (const command of commands) {
    test(command, () => {
      const { status, stdout, stderr } = spawnSync(command, {
        cwd: copy,
        shell: true,
        encoding: 'utf8',
        env: { ...process.env, TEST_SELECTION: '' },
      });
      expect(status, `${stdout}\n${stderr}`).toBe(0);
    });
  }

  test('its code has no type errors', () => {
    const code = files
      .filter(({ file, language }) => /\.tsx?$/.test(file) && language !== 'diff')
      .map(({ file }) => file);
    const settings = {
      extends: './tsconfig.json',
      compilerOptions: { incremental: false, tsBuildInfoFile: null },
      files: code,
      include: [],
    };
    writeFileSync(path.join(copy, 'tsconfig.examples.json'), JSON.stringify(settings));
    const { status, stdout } = spawnSync('npx tsc --project tsconfig.examples.json', {
      cwd: copy,
      shell: true,
      encoding: 'utf8',
    });
    expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
  });

  test('the example page can be shown', async () => {
    const page = files.find(({ file }) => file.endsWith('/page.tsx'));
    const { default: Page } = await import(pathToFileURL(path.join(copy, page?.file ?? '')).href);
    expect(renderToStaticMarkup(createElement(Page))).toContain('<h1');
  });
});

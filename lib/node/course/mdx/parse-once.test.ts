import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { parseOnce } from './parse-once.ts';

const folder = mkdtempSync(path.join(os.tmpdir(), 'fencepost-trees-'));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const parse = vi.fn((text: string) => ({ words: text.split(' ') }));
const callsFor = (text: string) => {
  parse.mockClear();
  expect(parseOnce(text, parse, folder)).toEqual({ words: text.split(' ') });
  return parse.mock.calls.length;
};

test('each text is parsed once, until it changes', () => {
  expect(['a lock', 'a lock', 'a lease', 'a lock', 'a lease'].map(callsFor)).toEqual([1, 0, 1, 0, 0]);
});

test('a file that was cut off is made again', () => {
  callsFor('a lock');
  const [file] = readdirSync(folder);
  writeFileSync(path.join(folder, file!), '{"words":["a"');
  expect([callsFor('a lock'), callsFor('a lock')]).toEqual([1, 0]);
});

test('where nothing can be written, the text is parsed each time', () => {
  writeFileSync(folder, 'a file, not a folder');
  expect([callsFor('a lock'), callsFor('a lock')]).toEqual([1, 1]);
});

import { expect, test } from 'vitest';
import { parseSource } from '../../source/syntax.ts';
import { importsOf, requiresOf } from './imports.ts';

test.each([
  ["import a from /* here */ 'b'", 'a'],
  ["import a = require('b')", 'a'],
  ['const a: A = require /* here */ (`b`).default', 'a'],
  ["this.a = require('b')", 'a'],
  ["const { a } = require('b')", null],
  ["export * from 'b'; export default 'c'", null],
  ["await import(/* here */ 'b')", null],
])('%s is an import', (source, name) => {
  expect(importsOf(parseSource(source))).toEqual([{ path: 'b', name }]);
});

test('comments and texts import nothing', () => {
  expect(requiresOf(parseSource(`log("require('a')", // from\n 'b'); /* require('c') */ require('d');`))).toEqual([
    'd',
  ]);
});

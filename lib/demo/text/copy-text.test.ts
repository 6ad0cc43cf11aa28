// @module-tag slow
import { expect, test } from 'vitest';
import { scenarios } from '#content/scenarios/index.ts';
import { compile, sentence } from '#lib/lock/index.ts';
import { firstTrace } from '../trace-of.ts';
import { traceText } from './copy-text.ts';
import { toldRowsOf } from './told-rows.ts';

test('the text of a run has the same lines as the table, and the address of the run', () => {
  for (const scenario of scenarios) {
    const trace = firstTrace(compile(scenario));
    const rows = toldRowsOf(compile(scenario), trace);
    const text = traceText({ title: scenario.title, rows, trace, address: 'https://example.org/demos/x?at=3' });
    const lines = text.split('\n');
    expect(lines[0]).toBe(scenario.title);
    expect(lines).toHaveLength(rows.length + 6);
    rows.forEach((row, index) => {
      expect(lines[index + 2]?.trim()).toBe(`${row.time}  ${sentence(row)}`);
    });
    expect(lines.at(-2)).toBe('https://example.org/demos/x?at=3');
    expect(lines.at(-3)).toMatch(
      trace.violations.length === 0 ? /^Nothing is broken/ : /guarantees? broken in this run/,
    );
  }
});

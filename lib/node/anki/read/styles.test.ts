import { expect, test } from 'vitest';
import { markdownOf } from './html.ts';
import { stylesIn } from './styles.ts';

const question = (css: string, html: string) =>
  markdownOf(html, 'question', () => null, { macros: new Map(), styles: stylesIn(css) });

test.each([
  ['.a, #b { display: none }', 'q'],
  ['#b { visibility: hidden }', 'q'],
  ['.a { display: none } .front .a { display: block }', 'q answer'],
  ['@media print { p { color: red } .a { display: none } }', 'q answer'],
  ['span { display: none }', 'q answer'],
])('with %s, the question is “%s”', (css, text) => {
  expect(question(css, 'q <span class="a" id="b">answer</span>')).toBe(text);
});

test('an element keeps its lines by a rule for its id', () => {
  expect(question('#code{white-space:pre}', '<div id=code>if a:\n  b()</div>')).toBe('```\nif a:\n  b()\n```');
});

import * as fc from 'fast-check';
import { Parser } from 'htmlparser2';
import { expect, test } from 'vitest';
import type { CardPart } from './gaps.ts';
import { htmlOf, sideHtml } from './markdown.ts';
import { asMarkdown } from './own-card.ts';

const onScreen = (question: string, part: CardPart): string =>
  sideHtml({ question, answer: '', own: { gap: 1 } }, part);
const shown = (question: string, part: CardPart): string => onScreen(question, part).replaceAll(' dir="auto"', '');

test.each([
  ['a\n<b>', 'a<br>\n&lt;b&gt;'],
  ['![map](/api/media/ab.png)', '<img src="/api/media/ab.png" alt="map">'],
  ['![](/api/media/ab.mp3)', '<audio controls src="/api/media/ab.mp3" aria-label="Sound"></audio>'],
  [
    '![map](https://example.invalid/a.png)',
    '<a href="https://example.invalid/a.png">Picture on example.invalid: map</a>',
  ],
  [
    '![](http://a@www.example.invalid:80/a)',
    '<a href="http://a@www.example.invalid:80/a">Picture on example.invalid</a>',
  ],
  ['[![](https://a.invalid/a)](https://b.invalid)', '<a href="https://b.invalid">Picture on a.invalid</a>'],
  [asMarkdown('2*3*4 is ____ in `a_b`'), '2*3*4 is ____ in <code>a_b</code>'],
])('%j renders as %j', (markdown, html) => {
  expect(htmlOf(markdown)).toBe(`<p>${html}</p>`);
});

test.each([
  ['`SET {{c1::NX}}`', '<p><code translate="no">SET <mark>NX</mark></code></p>'],
  ['```\nSET {{c1::NX}}\n```', '<pre><code translate="no">SET <mark>NX</mark>\n</code></pre>'],
  ['{{c1::```\nNX\n```}}', '<pre><code translate="no"><mark>NX</mark>\n</code></pre>'],
  ['{{c1::_NX_\n\nPX}}', '<p><em><mark>NX</mark></em></p>\n<p><mark>PX</mark></p>'],
])('the gap in %j is hidden, then marked', (front, answer) => {
  expect(shown(front, 'question')).toContain('<mark>[…]</mark>');
  expect(shown(front, 'question')).not.toContain('NX');
  expect(shown(front, 'answer')).toBe(answer);
});

test('the review gets the filled text and the back apart', () => {
  const card = { question: 'A {{c1::lease}}', answer: 'ends', own: { gap: 1 } };
  expect(sideHtml(card, 'filled')).toBe('<p dir="auto">A <mark>lease</mark></p>');
  expect(sideHtml(card, 'back')).toBe('<p dir="auto">ends</p>');
  expect(sideHtml(card, 'answer')).toBe(sideHtml(card, 'filled') + sideHtml(card, 'back'));
});

test.each([
  ['ما هو قفل Redis؟', '<p dir="auto">ما'],
  ['- נעילה\n\n- TTL', '<ul dir="auto">\n<li>\n<p>נעילה'],
  ['|a|b|\n|-|-|\n|1|2|', '<div role="group" aria-label="Table" tabindex="0" dir="auto"><table>'],
  ['![map](/api/media/a.png)', '<button type="button" aria-label="Enlarge picture: map"><img src="/api/media/a.png"'],
  ['[![map](/api/media/a.png)](/lessons)', '<a href="/lessons"><img'],
])('on the screen, %j has %j', (markdown, html) => {
  expect(onScreen(markdown, 'question')).toContain(html);
});

function formulasIn(html: string): string[] {
  const found: string[] = [];
  new Parser({
    onopentag(_, { 'data-tex': tex, ...others }) {
      if (tex) found.push(`${'data-display' in others ? 'display ' : ''}${others.class ? 'marked ' : ''}${tex}`);
    },
  }).end(html);
  return found;
}

const tex = String.raw;

test.each([
  [tex`**\(a*b*c < "d_1"\)** and \[\sum_i \\ x\]`, ['a*b*c < "d_1"', tex`display \sum_i \\ x`]],
  [tex`\[see \(\alpha\)\]`, [tex`\alpha`]],
  // As earlier imports stored them.
  [tex`\\(O(\\log n)\\) \\\[a\[1\]\\\]`, [tex`O(\log n)`, 'display a[1]']],
  [tex`\[$\]\\lfloor n\[/$\] \[$$\]x\[/$$\]`, [tex`\lfloor n`, 'display x']],
  [tex`a\[1\], \[C:\\temp\], $5 and $6, $$ x $$, &#92;(a&#92;), \(open`, []],
  ['`\\(a\\)` \\[a `\\n` b\\]\n```\n\\[\\alpha\\]\n```', []],
])('%s has the formulas %j', (markdown, formulas) => {
  expect(formulasIn(shown(markdown, 'question'))).toEqual(formulas);
});

test.each([
  [tex`\(x = {{c1::y^2}}\)`, tex`x = ⸨\text{[…]}⸩`, 'x = ⸨y^2⸩'],
  [tex`\(x = {{c1::y::5%}} {{c2::z}}\)`, tex`x = ⸨\text{[5\char37{}]}⸩ z`, 'x = ⸨y⸩ z'],
  [tex`{{c1::\(y^2\)}}`, undefined, 'marked y^2'],
])('the gap in %s is hidden, then marked', (front, asked, filled) => {
  expect(formulasIn(shown(front, 'question'))[0]).toBe(asked);
  expect(shown(front, 'question')).not.toMatch(/y\b/);
  expect(formulasIn(shown(front, 'filled'))).toEqual([filled]);
});

test('no text yields a script, a handler or a request to another host', { tags: 'slow' }, async () => {
  const unit = fc.constantFrom(
    ...['{{c1::', '}}', '::', '![a](', '[a](', ')', '"', '<', '>', '`', '```', '\n', '\u2e26', '&#x2e27;', '../'],
    ...['<script>', ' onerror=x', 'javascript:x', '//example.invalid/a.png', '/api/media/a.png', '/api/media/a.mp3'],
    ...['\\(', '\\)', '\\[\\a', '\\]'],
  );
  const reader = new Parser({
    onopentag(name, { src = '/api/media/a.png', href = '', ...others }) {
      expect(name).toMatch(/^(p|br|a|img|audio|code|pre|mark|blockquote|button|span)$/);
      expect(src).toMatch(/^\/api\/media\/a\.\w+$/);
      expect(href).toMatch(/^(\/|$)/);
      for (const other of Object.keys(others))
        expect(other).toMatch(/^(alt|title|class|controls|aria-label|type|dir|translate|data-tex|data-display)$/);
    },
  });
  await fc.assert(
    fc.property(fc.string({ unit, size: 'medium' }), (text) =>
      reader.parseComplete(shown(text, 'question') + shown(text, 'answer')),
    ),
    { numRuns: 500 },
  );
});

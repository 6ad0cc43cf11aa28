// HTML becomes Markdown that shows the same text.
// @module-tag slow
import * as fc from 'fast-check';
import { DomUtils, parseDocument } from 'htmlparser2';
import { expect, test } from 'vitest';
import { htmlOf } from '#lib/cards/markdown.ts';
import { markdownOf } from './html.ts';

const convert = (html: string): string => markdownOf(html, 'question', () => null);
const shown = (html: string): string => DomUtils.textContent(parseDocument(html)).replace(/\s/g, '');

test.each([
  ['a<br>b<div>c<br></div><div>d</div><div><br></div><div>e\nf</div>', 'a\nb\nc\nd\n\ne f'],
  ['<b>bold </b>and&nbsp;<i>more</i> &amp; &eacute;', '**bold** and *more* & é'],
  ['a*b* _c_ lock_id &lt;T&gt; 1 < 2<br>1. x', 'a\\*b\\* \\_c\\_ lock_id \\<T> 1 < 2\n1\\. x'],
  ['<code>a*`b`</code>', '`` a*`b` ``'],
  [
    '<pre><code class="language-go">if a &lt; b {<br>  <b>x</b>\n\n}\n</code></pre>',
    '```go\nif a < b {\n  x\n\n}\n```',
  ],
  ['<ol start=3><li>a<ul><li>b</ul><li>c</ol>d', '3. a\n\n   - b\n4. c\n\nd'],
  [
    '<table><tr><th>a<th>b<tr><td>1<br>2<td>3<tr><td colspan=2>4</table>',
    '| a | b |\n| --- | --- |\n| 1 2 | 3 |\n| 4 |  |',
  ],
  ['<table><tr><th>a<th>b<tr><td>1</table>', 'a\nb\n\n1'],
  ['<table><tr><th>a<th>b<tr><td>1<td>2</table>', '| a | b |\n| --- | --- |\n| 1 | 2 |'],
  ['10<sup>3</sup> 2<sup>n</sup>', '10³ 2^(n)'],
  ['<a href="https://example.org/(a)">x</a> <a href="javascript:y()">y</a>', '[x](https://example.org/%28a%29) y'],
  ['q<style>p{}</style><script>x()</script><p style="display: none">answer</p><!-- c -->', 'q'],
  ['{{c1::a}}<div>{{c2::b</div><div>c}}</div>', '{{c1::a}}\n{{c2::b\nc}}'],
  [
    '<div style="font-family: Menlo; white-space: pre;"><div><span>if a:</span></div><br><div>    b()</div></div>',
    '```\nif a:\n\n    b()\n```',
  ],
  ['<div style="white-space: pre-wrap; font-family: Consolas">if a:\n  b()</div>', '```\nif a:\n  b()\n```'],
  ['<p style="white-space: pre-wrap"><b>One</b> a\n  b</p>', '**One** a\n\u00a0\u00a0b'],
  ['<b>\\(a_1 &lt; [b]*2\\)</b> \\[x<br>\\\\[2pt] \\pi\\]', '**\\(a_1 < [b]*2\\)** \\[x \\\\[2pt] \\pi\\]'],
  ['<code>\\(a\\)</code> <anki-mathjax block="true">\\pi</anki-mathjax>', '`\\(a\\)` \\[\\pi\\]'],
  ['<table><tr><td>a<td>b<tr><td>\\(|x|\\)<td>c</table>', '| a | b |\n| --- | --- |\n| \\(\\vert x\\vert \\) | c |'],
  [
    '[latex]\\textbf{Let} $a$ cost 5\\%: \\begin{align*}a&amp;=b\\end{align*}[/latex]',
    '**Let** \\(a\\) cost 5%: \\[\\begin{aligned}a&=b\\end{aligned}\\]',
  ],
])('%j is converted', (html, markdown) => {
  expect(convert(html)).toBe(markdown);
});

test('no mix of tags and punctuation but a formula adds or loses a character', async () => {
  const signs = [...'ab1 *_`\\[]()#-+.!|~=:\n', '&lt;', '&gt;', '&amp;', 'amp;', '&nbsp;', '<br>'];
  const names = ['b', 'i', 's', 'div', 'p', 'code', 'pre', 'ul', 'ol', 'li', 'blockquote', 'h1', 'table', 'tr', 'td'];
  const tags = [...names.flatMap((name) => [`<${name}>`, `</${name}>`]), '<a href="https://example.org">', '</a>'];
  await fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom(...signs, ...tags), maxLength: 30, size: 'max' }), (html) => {
      fc.pre(!/\\[([]/.test(shown(html)));
      expect(shown(htmlOf(convert(html)))).toBe(shown(html));
    }),
    { numRuns: 1500 },
  );
});

// HTML becomes Markdown that shows the same text.
import fc from 'fast-check';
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
  ['<table><tr><th>a<th>b<tr><td>1<td>2</table>', '| a | b |\n| --- | --- |\n| 1 | 2 |'],
  ['10<sup>3</sup> 2<sup>n</sup>', '10³ 2^(n)'],
  ['<a href="https://example.org/(a)">x</a> <a href="javascript:y()">y</a>', '[x](https://example.org/%28a%29) y'],
  ['q<style>p{}</style><script>x()</script><p style="display: none">answer</p><!-- c -->', 'q'],
  ['{{c1::a}}<div>{{c2::b</div><div>c}}</div>', '{{c1::a}}\n{{c2::b\nc}}'],
])('%j is converted', (html, markdown) => {
  expect(convert(html)).toBe(markdown);
});

test('no mix of tags and punctuation adds or loses a character', () => {
  const signs = [...'ab1 *_`\\[]()#-+.!|~=:\n', '&lt;', '&gt;', '&amp;', 'amp;', '&nbsp;', '<br>'];
  const names = ['b', 'i', 's', 'div', 'p', 'code', 'pre', 'ul', 'ol', 'li', 'blockquote', 'h1', 'table', 'tr', 'td'];
  const tags = [...names.flatMap((name) => [`<${name}>`, `</${name}>`]), '<a href="https://example.org">', '</a>'];
  fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom(...signs, ...tags), maxLength: 30, size: 'max' }), (html) => {
      expect(shown(htmlOf(convert(html)))).toBe(shown(html));
    }),
    { numRuns: 1500 },
  );
});

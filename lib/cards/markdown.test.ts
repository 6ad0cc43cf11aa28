import fc from 'fast-check';
import { Parser } from 'htmlparser2';
import { expect, test } from 'vitest';
import type { Side } from './gaps.ts';
import { htmlOf, sideHtml } from './markdown.ts';
import { asMarkdown } from './own-card.ts';

const shown = (question: string, side: Side): string => sideHtml({ question, answer: '', own: { gap: 1 } }, side);

test.each([
  ['a\n<b>', 'a<br>\n&lt;b&gt;'],
  ['![map](/api/media/ab.png)', '<img src="/api/media/ab.png" alt="map">'],
  ['![](/api/media/ab.mp3)', '<audio controls src="/api/media/ab.mp3" aria-label="Sound"></audio>'],
  ['![map](https://example.invalid/a.png)', '<a href="https://example.invalid/a.png">map</a>'],
  [asMarkdown('2*3*4 is ____ in `a_b`'), '2*3*4 is ____ in <code>a_b</code>'],
])('%j renders as %j', (markdown, html) => {
  expect(htmlOf(markdown)).toBe(`<p>${html}</p>`);
});

test.each([
  ['`SET {{c1::NX}}`', '<p><code>SET <mark>NX</mark></code></p>'],
  ['```\nSET {{c1::NX}}\n```', '<pre><code>SET <mark>NX</mark>\n</code></pre>'],
  ['{{c1::```\nNX\n```}}', '<pre><code><mark>NX</mark>\n</code></pre>'],
  ['{{c1::_NX_\n\nPX}}', '<p><em><mark>NX</mark></em></p>\n<p><mark>PX</mark></p>'],
])('the gap in %j is hidden, then marked', (front, answer) => {
  expect(shown(front, 'question')).toContain('<mark>[…]</mark>');
  expect(shown(front, 'question')).not.toContain('NX');
  expect(shown(front, 'answer')).toBe(answer);
});

test('no text yields a script, a handler or a request to another host', () => {
  const unit = fc.constantFrom(
    ...['{{c1::', '}}', '::', '![a](', '[a](', ')', '"', '<', '>', '`', '```', '\n', '\u2e26', '&#x2e27;', '../'],
    ...['<script>', ' onerror=x', 'javascript:x', '//example.invalid/a.png', '/api/media/a.png', '/api/media/a.mp3'],
  );
  const reader = new Parser({
    onopentag(name, { src = '/api/media/a.png', href = '', ...others }) {
      expect(name).toMatch(/^(p|br|a|img|audio|code|pre|mark|blockquote)$/);
      expect(src).toMatch(/^\/api\/media\/a\.\w+$/);
      expect(href).toMatch(/^(\/|$)/);
      for (const other of Object.keys(others)) expect(other).toMatch(/^(alt|title|class|controls|aria-label)$/);
    },
  });
  fc.assert(
    fc.property(fc.string({ unit, size: 'medium' }), (text) =>
      reader.parseComplete(shown(text, 'question') + shown(text, 'answer')),
    ),
    { numRuns: 500 },
  );
});

// Code blocks get their colours when the page is rendered.
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { render } from './render.ts';

const htmlOf = async (body: string) => renderToStaticMarkup(createElement(await render(body), { components: {} }));
const block = (language: string, code: string) => `\`\`\`${language}\n${code}\n\`\`\``;
const colouredIn = (html: string) => [...html.matchAll(/<span style[^>]*>(.*?)<\/span>/g)].map(([, text]) => text);

test('SQL colours keywords in capitals, values and comments, but no column', { tags: 'slow' }, async () => {
  const html = await htmlOf(block('sql', "SET status = 'A b', owner = :first\nRETURNING name::text; -- NOT :this"));
  expect(colouredIn(html)).toEqual(['SET', '&#x27;A b&#x27;', ':first', 'RETURNING', '-- NOT :this']);
});

test('colours change no character of the code, also inside an element', async () => {
  const code = 'if a  then\n\n  return 30 -- 30 s\nend';
  const html = await htmlOf(`<div>\n\n${block('lua title', code)}\n\n</div>`);
  expect(colouredIn(html)).toContain('return');
  expect(html.replaceAll(/<[^>]*>/g, '')).toBe(`${code}\n`);
});

test.each([
  ['python', 'with mutex:  # one', ['with', '# one']],
  ['java', 'return false; // none', ['return', 'false', '// none']],
])('%s colours keywords and comments', async (language, code, expected) => {
  expect(colouredIn(await htmlOf(block(language, code))).map((text) => text.trim())).toEqual(expected);
});

test.each(['text', '', 'cobol', 'constructor'])('a block in the language “%s” stays plain', async (language) => {
  expect(await htmlOf(block(language, 'SET a 1'))).toMatch(/^<pre><code[^>]*>SET a 1\n<\/code><\/pre>$/);
});

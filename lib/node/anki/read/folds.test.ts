// A front shows what a browser shows at first, and the back has the rest.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { sidesIn } from '#lib/node/import-reader/file.fixture.ts';
import { ankiPackage } from './package.fixture.ts';

const fold = (summary: string, body: string, open = ''): string =>
  `<details${open}><summary>${summary}</summary>${body}</details>`;
const sheet = (front: string, back: string): string => `#separator:tab\n#html:true\n${front}\t${back}`;

test.each([
  [fold('Who?', '<p>The store.</p>'), 'The store.', ['Who?', 'The store.']],
  [fold('Who?', 'The store.'), '', ['Who?', 'The store.']],
  [fold('Who?', 'We'), `${fold('Who?', 'We')}<hr>We`, ['Who?', 'We']],
  [fold('How many?', '1'), 'Not 10', ['How many?', 'Not 10\n\n1']],
  [fold('Who?', 'Think.', ' open'), 'We', ['Who?\nThink.', 'We']],
  [fold('Who?', `We${fold('Why?', 'So')}`), '', ['Who?', 'We\nWhy?\nSo']],
  ['Who?<DETAILS>We</DETAILS>', '', ['Who?', 'We']],
  ['<details>Who?</details>', 'We', ['Who?', 'We']],
  ['<details><summary>Who?</summary>We', '', ['Who?', 'We']],
  ['<div><details><summary>Who?</summary>We</div>Say', '', ['Who?\nSay', 'We']],
  ['Who?', fold('We', 'always'), ['Who?', 'We\nalways']],
  [fold('Who?', 'The {{c1::store}}'), '', ['Who?\nThe {{c1::store}}', '']],
  [fold('The {{c1::store}}', 'It checks'), '', ['The {{c1::store}}', 'It checks']],
  ['Who?<p hidden>We</p>', '', ['Who?', 'We']],
  ['Who?<dialog>We</dialog>', '', ['Who?', 'We']],
  ['Who?<p popover>We</p><noscript>We</noscript>', 'We', ['Who?', 'We']],
])('%j with the back %j keeps its answer off the front', { tags: 'slow' }, (front, back, sides) => {
  expect(sidesIn(sheet(front, back))).toEqual([sides]);
  expect(sidesIn(ankiPackage([{ fields: [front, back] }]))).toEqual([sides]);
});

test.each([
  [`${fold('Who?', 'The **store**')}\tWe`, ['Who?', 'We\n\nThe **store**']],
  [`Q: Who?\n${fold('Hint', '\n\nIt has `rows`.\n')}\nA: We`, ['Who?\nHint', 'We\n\nIt has `rows`.']],
  [`Q: Who?\n${fold('Hint', 'Rows', ' open')}\nA: We`, ['Who?\nHint\nRows', 'We']],
  [`Q: What is \`${fold('a', 'b')}\`?\nA: A fold`, [`What is \`${fold('a', 'b')}\`?`, 'A fold']],
  ['Why <details> and <summary>?\tTo fold', ['Why \\<details> and \\<summary>?', 'To fold']],
  ['Why <details> and </details>?\tTo fold', ['Why \\<details> and \\</details>?', 'To fold']],
  ['What does <details> do?\tIt folds', ['What does \\<details> do?', 'It folds']],
])('in text and Markdown, only a real fold moves: %j', (text, sides) => {
  expect(sidesIn(text)).toEqual([sides]);
});

test('however folds are nested, the front has the visible words and the back has all others', {
  tags: 'slow',
}, async () => {
  // “yes” is a visible word, and “no” a hidden one.
  const hide = (html: string): string => html.replaceAll('yes', 'no');
  const { part } = fc.letrec<{ part: string }>((tie) => ({
    part: fc.oneof(
      { maxDepth: 4 },
      fc.constantFrom(' yes ', '<b> yes </b><br>', ''),
      fc.tuple(tie('part'), tie('part')).map(([one, other]) => `<div>${one}</div>${other}`),
      fc.tuple(tie('part'), tie('part')).map(([summary, body]) => fold(summary, body, ' open')),
      fc.tuple(tie('part'), tie('part')).map(([summary, body]) => fold(summary, hide(body))),
      tie('part').map((body) => `<details>${hide(body)}</details>`),
      tie('part').map((body) => `<details>${hide(body)}<summary> yes </summary><summary> no </summary></details>`),
    ),
  }));
  await fc.assert(
    fc.property(part, (inner) => {
      const html = `Who? ${inner}`.replace(/yes|no/g, (word, at) => word + at);
      const words = sidesIn(sheet(html, 'We'))[0].map((side) => side.match(/(yes|no)\d+/g));
      expect(words).toEqual([html.match(/yes\d+/g), html.match(/no\d+/g)]);
    }),
    { numRuns: 200 },
  );
});

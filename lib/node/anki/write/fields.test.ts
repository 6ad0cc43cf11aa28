import * as fc from 'fast-check';
import { DomUtils, parseDocument } from 'htmlparser2';
import { expect, test } from 'vitest';
import type { Card } from '#lib/cards/card.ts';
import { gapsIn, withGap } from '#lib/cards/gaps.ts';
import { allCards, cardById } from '#lib/node/course/cards.ts';
import { sourceOf, wasExportedAs } from '../round-trip.ts';
import { fieldsOf, isCloze } from './fields.ts';

const own = (question: string, answer = ''): Card => ({
  ...allCards()[0]!,
  question,
  answer,
  own: { gap: gapsIn(question)[0] ?? 0 },
});
const textOf = (html: string): string => DomUtils.textContent(parseDocument(html));

test('every course card shows its whole answer, and a blank becomes a gap', () => {
  expect(fieldsOf(cardById('sql-nowait')!, {})[0]).toContain('{{c1::<code>NOWAIT</code>}}');
  for (const card of allCards()) {
    const [front = '', back = ''] = fieldsOf({ ...card, diagram: undefined }, {});
    expect(textOf(withGap(front, 1, () => '____'))).toBe(card.question.replaceAll('`', ''));
    expect(textOf(isCloze(card) ? front : back)).toContain(card.answer.replaceAll('`', ''));
  }
});

test('a diagram goes along in words, and only the back fills in its blank', () => {
  const [front, back] = fieldsOf(cardById('practice-transfer-guarded-debit')!, {});
  expect(front).toContain('Check at Accounts: (blank).');
  expect(back).toContain('Check at Accounts: debit only if balance ≥ amount.');
});

test.each([
  ['![a](/api/media/1.png) ![b](/api/media/2.mp3)', '<p><img src="1.png" alt="a"> [sound:2.mp3]</p>'],
  ['`SET {{c1::NX::flag}}`', '<p><code>SET {{c1::NX::flag}}</code></p>'],
  ['{{c1::```\na < b\n```}}', '<pre><code>{{c1::a &lt; b}}\n</code></pre>'],
  ['{{c1::```\nif (a) {\n}\n```}}', '<pre><code>{{c1::if (a) {\n}\u2060}}\n</code></pre>'],
  ['\\(a < b_1\\) \\[\\sum x\\] a\\[1\\]', '<p>\\(a &lt; b_1\\) \\[\\sum x\\] a[1]</p>'],
  ['\\[$\\]\\\\lfloor n\\[/$\\]', '<p>\\(\\lfloor n\\)</p>'],
  ['\\(x = {{c1::y^{2}\u2060}}\\)', '<p>\\(x = {{c1::y^{2} }}\\)</p>'],
])('%j is written as Anki expects it', (markdown, html) => {
  expect(fieldsOf(own(markdown), {})[0]).toBe(html);
});

const pieces = [
  '<script>',
  '<img src=x onerror=y>',
  '[sound:a.mp3]',
  '[latex]',
  '[$]',
  '\\(',
  '\\)',
  '[[type:Back]]',
  '{{c9::',
  '}}',
];
const texts = fc.string({ unit: fc.constantFrom(...pieces, '\x1f', '\n', '`', '&lt;', '"', '{', '$&', 'e\u0301') });

test('a learner’s text never becomes a tag, a command, a gap or a field, and comes back exactly', async () => {
  await fc.assert(
    fc.property(texts, texts, texts, (front, back, note) => {
      const fields = fieldsOf(own(front, back), { 0: note }).join('\x1f').normalize().split('\x1f');
      expect(fields).toHaveLength(4);
      expect(fields.join()).not.toMatch(/<script|<img|\[(sound:|type:|latex\]|\$\])/);
      expect(gapsIn(fields.slice(1).join())).toEqual([]);
      expect(textOf(fields[2]!)).toBe(note.replaceAll('\x1f', ' ').replaceAll('\n', '').normalize());
      expect(wasExportedAs(fields, fields.slice(0, 3))).toBe(true);
      expect(sourceOf(fields)).toMatchObject({ front, back, notes: { 0: note } });
    }),
  );
});

test('the checksum shows that a note was edited in Anki', () => {
  const fields = fieldsOf(own('Question', 'Answer'), {}).with(1, 'A better answer');
  expect(wasExportedAs(fields, fields.slice(0, 3))).toBe(false);
});

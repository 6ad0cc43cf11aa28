// The form above the template's first sentence, and the marks in its later ones.
// @module-tag slow
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { templateOf } from '#lib/node/course/practice/templates.ts';
import { fillingOf } from '#lib/practice/template/template.ts';
import { blanksIn } from '#lib/practice/template/whole-answer.ts';
import { BuiltAnswer } from './built-answer.tsx';

const htmlOf = (id: string, choices): string =>
  renderToStaticMarkup(
    createElement(BuiltAnswer, { filling: fillingOf(templateOf(questionById(id), 'senior'), choices) }),
  );

test('the form fits the chosen tool, and gives none away before', () => {
  expect(htmlOf('payments', {})).toBe(htmlOf('leader', {}));
  expect(htmlOf('payments', { lock: 'none' })).toContain('I’d use no lock');
  expect(htmlOf('leader', { lock: 'etcd' })).toContain('fencing tokens');
  expect(htmlOf('transfer', { lock: 'sql' })).not.toContain('general form');
});

test('only a miss is underlined', () => {
  const blanks = blanksIn(questionById('payments').answers[0]);
  const choices = Object.fromEntries(blanks.map(({ name, right }) => [name, right.id]));
  expect(htmlOf('payments', choices)).not.toContain('underline');
  const lock = `${blanks[0].wrong[0].id},${choices.lock}`;
  expect(htmlOf('payments', { ...choices, lock }).match(/<mark[^>]* underline /g)).toHaveLength(1);
});

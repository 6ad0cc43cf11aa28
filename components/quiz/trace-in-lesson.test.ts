// A trace question as an author writes it, drawn on the server.
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { traceQuestionOf } from '#lib/node/course/quiz/judge.ts';
import { seedOf } from '#lib/quiz/history.ts';
import type { Quiz } from '#lib/quiz/quiz.ts';
import { TraceInLesson } from './trace-in-lesson.tsx';

const quiz: Quiz = {
  id: 'fencing-history',
  kind: 'trace',
  question: 'Is this order of events safe?',
  card: 'fencing-who-checks',
  demo: 'pause-no-fence',
  ask: 'safe',
  property: 'no-lost-update',
  options: [],
  depth: 'mid',
};
const drawn = (asked: Quiz) => renderToStaticMarkup(createElement(TraceInLesson, { quiz: asked, lesson: 'fencing' }));

test('a lesson shows its first history with every line, its two answers and a link that repeats it', () => {
  const html = drawn(quiz);
  const asked = traceQuestionOf(quiz, seedOf(quiz.id));
  expect(html.match(/<li/g)).toHaveLength(asked.lines.length + 2);
  expect(html.match(/data-option=/g)).toHaveLength(2);
  expect(html).toContain(`seed=${asked?.seed}`);
  expect(html).not.toContain('Broken:');
});

test('an author learns which question does not suit its scenario', () => {
  expect(() => drawn({ ...quiz, property: 'nobody-stuck' })).toThrow(/fencing-history/);
  expect(() => drawn({ ...quiz, demo: 'no-such-demo' })).toThrow(/fencing-history/);
});

// A trace question as an author writes it, drawn on the server.
import { prerender } from 'react-dom/static';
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
const drawn = async (asked: Quiz): Promise<string> =>
  new Response((await prerender(TraceInLesson({ quiz: asked, lesson: 'fencing' }))).prelude).text();

test('a lesson shows its first history as a picture, with its log, its two answers and a link that repeats it', async () => {
  const html = await drawn(quiz);
  const asked = traceQuestionOf(quiz, seedOf(quiz.id));
  expect(html.match(/<li /g)).toHaveLength(asked.lines.length + 2);
  expect(html.match(/data-option=/g)).toHaveLength(2);
  expect(html).toContain(`seed=${asked?.seed}`);
  expect(html).toContain('data-story');
  expect(html).not.toMatch(/text-broken|data-store="harmed"/);
});

test('an author learns which question does not suit its scenario', async () => {
  await expect(drawn({ ...quiz, property: 'nobody-stuck' })).rejects.toThrow(/fencing-history/);
  await expect(drawn({ ...quiz, demo: 'no-such-demo' })).rejects.toThrow(/fencing-history/);
});

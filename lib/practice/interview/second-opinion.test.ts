import { expect, test } from 'vitest';
import { begin, finish, play, repair, rubric, say } from './interview.fixture.ts';
import { secondOpinionText } from './second-opinion.ts';

const textOf = (interview) => secondOpinionText(rubric, 'Sell a seat once.', interview);
const done = finish(rubric, play(begin('first'), say('reply')));

test('the text has the question, every requirement and the learner’s words, but no verdict', () => {
  const asked = `${done.followUps[0].question}\nMe: On reply.`;
  for (const words of ['Sell a seat once.', 'On first.', asked, ...rubric.points.map((one) => one.text)])
    expect(textOf(done)).toContain(words);
  expect(textOf(done)).not.toContain('senior');
});

test('a repaired answer replaces the words before it', () => {
  expect(textOf(play(done, repair('repaired')))).toMatch(/My answer\nOn repaired\.$/);
});

test('a mock gives its own prompt and its facts', () => {
  const mock = { prompt: 'Seats get sold twice.', facts: [{ text: 'We use Postgres.' }] };
  expect(textOf({ ...done, mock })).toMatch(/question\nSeats get sold twice\.[\s\S]+- We use Postgres\./);
});

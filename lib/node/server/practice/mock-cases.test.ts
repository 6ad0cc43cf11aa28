// The cases of the mock interview agree with the wizard, the rubrics and the attack.
import { describe, expect, test } from 'vitest';
import { targetOf } from '#content/attacks.ts';
import { settings } from '#content/mock.ts';
import { cases } from '#content/mock-cases.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { hearAnswer } from '#lib/node/course/practice/grader.ts';
import { allQuestions, questionById } from '#lib/node/course/practice/questions.ts';
import { strongAnswer } from '#lib/node/course/practice/strong-answer.ts';
import { attacked } from '#lib/practice/attack/attack.fixture.ts';
import { designSoFar } from '#lib/practice/interview/designs.ts';
import { nextGap } from '#lib/practice/interview/gaps.ts';
import { beginInterview, subjectOf } from '#lib/practice/interview/interview.ts';
import { topics } from '#lib/practice/interview/mock.ts';
import { fixFirst, levelReached } from '#lib/practice/mock/report.ts';
import { topicWords } from '#lib/practice/mock/wording.ts';
import { allCases, changeOf, type HiddenCase, mockOf, outcomeOf } from './mocks.ts';

test('there are at least six settings, every case is in one, and keys are distinct', () => {
  expect(settings.length).toBeGreaterThanOrEqual(6);
  expect(new Set(allCases.map(({ questionId }) => questionId))).toEqual(new Set(Object.keys(cases)));
  expect(new Set(allCases.map(({ key }) => key)).size).toBe(allCases.length);
});

test('every question has a case', () => {
  expect(Object.keys(cases).sort()).toEqual(
    allQuestions()
      .map(({ id }) => id)
      .sort(),
  );
});

test.each(settings)('the cases of $id need different designs', ({ questions }) => {
  const designs = questions.map((id) => outcomeOf(cases[id]!.answers).candidate.id);
  expect(designs.length).toBeGreaterThan(1);
  expect(new Set(designs).size).toBe(designs.length);
});

describe.each(Object.entries(cases))('%s', (id, one) => {
  const first = outcomeOf(one.answers);

  // The wizard advises the users of a lock, so it knows the lock service by the leaders that it elects.
  const question = id === 'lock-service' ? 'leader' : id;
  test(`the wizard sends these facts to ${question}`, () => expect(first.practice?.question).toBe(question));

  test.each(one.changes)('$suppose', (change) => {
    const { candidate, rejections } = outcomeOf({ ...one.answers, ...change.answers });
    expect(candidate.id).not.toBe(first.candidate.id);
    const former = rejections.find((other) => other.candidate.id === first.candidate.id);
    if (former?.grade === 'no') expect(change.wrong).toContain(first.candidate.id);
    const { options, lesson } = changeOf(one, change);
    expect(new Set(options.map(({ title }) => title)).size).toBe(3);
    expect(allLessons().map(({ slug }) => slug)).toContain(lesson.split('#')[0]);
  });

  test('the strong answer needs no follow-up and holds in the attack, so every level can be reached', () => {
    const question = questionById(id)!;
    const text = strongAnswer(question).join('\n');
    const interview = beginInterview(text, hearAnswer(id, text), 'staff');
    expect(nextGap(question, interview)).toBeUndefined();
    const design = designSoFar(subjectOf(question, targetOf(id)), interview);
    expect(design && attacked(id, design).kind).toBe('holds');
  });

  test.each([
    'I would take a Redis lock with a TTL of thirty seconds, do the work and release it.',
    'I would use a transaction in the database with a unique constraint and an idempotency key.',
  ])('a design that ignores the facts is judged: %s', (text) => expect(hearAnswer(id, text).tooLittle).toBe(false));
});

const answerTo = (id: string): string => strongAnswer(questionById(id)!).join('\n');

/** The result of a mock in which all but the design is perfect. */
function resultOf(hidden: HiddenCase, text: string) {
  const inquiries = topics.map((topic) => ({ text: topicWords[topic].question }));
  const mock = { ...mockOf(hidden, inquiries, text, 'attempt'), picked: 0, hasHeld: true };
  const interview = { ...beginInterview(text, hearAnswer(hidden.questionId, text), 'senior'), mock };
  const rubric = questionById(hidden.questionId)!;
  return { level: levelReached(rubric, interview), fix: fixFirst(rubric, interview, mock)?.text, misfit: mock.misfit };
}

describe.each(allCases)('$questionId behind the prompt $setting', (hidden) => {
  const { questions } = settings.find(({ id }) => id === hidden.setting)!;
  const own = answerTo(hidden.questionId);

  test('its own strong answer reaches staff, even with a comparison in passing', () => {
    expect(resultOf(hidden, own).level).toBe('staff');
    expect(resultOf(hidden, `${own} It is like a hotel room.`).misfit).toBeUndefined();
  });

  test.each(questions.filter((id) => id !== hidden.questionId))('the answer to %s stays below senior', (id) => {
    expect([null, 'mid']).toContain(resultOf(hidden, answerTo(id)).level);
  });

  test('all answers joined stay below senior', () => {
    expect([null, 'mid']).toContain(resultOf(hidden, questions.map(answerTo).join('\n')).level);
  });
});

test('a design for another problem is told so', () => {
  const wallet = allCases.find(({ questionId }) => questionId === 'transfer')!;
  expect(resultOf(wallet, answerTo('hotel-stay')).fix).toMatch(/^Your design is for another problem: .*“room”/);
});

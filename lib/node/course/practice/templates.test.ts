// Whatever passes a template is a reviewed text, no habit passes it, and older links still open.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { locks } from '#lib/practice/attack/design.ts';
import { type Level, levels } from '#lib/practice/rubric.ts';
import { choicesOfQuery, parseChoices } from '#lib/practice/template/address.ts';
import { openedChoices, unusedWordsIn } from '#lib/practice/template/former.ts';
import { habits } from '#lib/practice/template/habits.fixture.ts';
import { completed } from '#lib/practice/template/template.fixture.ts';
import { choicesIn, fillingOf, firstMissesIn } from '#lib/practice/template/template.ts';
import { blanksIn } from '#lib/practice/template/whole-answer.ts';
import { allQuestions, questionById } from './questions.ts';
import { templateOf } from './templates.ts';

const questions = allQuestions();
const opened = (id: string, query: string, level: Level = 'senior') =>
  fillingOf(templateOf(questionById(id), level), choicesOfQuery(query));

describe.each(questions)('$id', (question) => {
  const { id, answers } = question;

  test.each(levels)('each answer can be built, and each wrong pick stops at its own blank (%s)', (level) => {
    const template = templateOf(question, level);
    for (const answer of answers) {
      const right = completed(template, { lock: answer.id });
      const filling = fillingOf(template, right);
      expect([filling.answer, firstMissesIn(filling)]).toEqual([answer, []]);
      for (const { blank } of filling.asked) {
        for (const option of blank.wrong) {
          const choices = { ...right, [blank.name]: option.id };
          const { open } = fillingOf(template, choices);
          expect([open.blank.name, open.misses]).toEqual([blank.name, [option]]);
          expect(open.options).toContainEqual(option);
          expect(firstMissesIn(fillingOf(template, completed(template, choices)))[0]).toEqual(option);
        }
      }
    }
  });

  test('a mix of its answers passes only if all its picks are those of one answer', async () => {
    const template = templateOf(question, 'staff');
    const all = answers.flatMap(blanksIn);
    const picksFor = (name: string) =>
      fc.constantFrom(...all.flatMap((one) => (one.name === name ? one.right.id : [])));
    const property = fc.property(
      fc.record(Object.fromEntries(all.map(({ name }) => [name, picksFor(name)]))),
      (mix) => {
        const isOne = answers.some((answer) => blanksIn(answer).every(({ name, right }) => mix[name] === right.id));
        expect(fillingOf(template, mix).open === undefined).toBe(isOne);
      },
    );
    await fc.assert(property, { seed: 75, numRuns: 50 });
  });

  test('a lock or a right way without an answer is not called wrong', { tags: 'slow' }, () => {
    const sound = question.points.flatMap((point) =>
      point.ways.flatMap((way) => (way.flaw ? [] : `${point.id}=${way.id}`)),
    );
    for (const lock of locks)
      for (const way of sound) expect(firstMissesIn(opened(id, `lock=${lock}&${way}`))).toEqual([]);
  });
});

describe.each(Object.entries(habits))('always taking the %s option', (name, habit) => {
  test.each(levels)('passes no template (%s)', (level) => {
    const passed = questions
      .map((question) => templateOf(question, level))
      .filter(
        (one) =>
          firstMissesIn(
            fillingOf(
              one,
              completed(one, {}, ({ blank, options, misses }) => (misses.length > 0 ? blank.right : habit(options))),
            ),
          ).length === 0,
      );
    expect(passed.map(({ questionId }) => questionId)).toEqual([]);
  });

  // Too many options tie for the most hedged.
  if (name === 'most hedged') return;
  test('is about as good as chance', () => {
    const lists = questions.flatMap(({ id, answers }) =>
      answers.flatMap((answer) => opened(id, `lock=${answer.id}`, 'staff').asked.map(({ options }) => options)),
    );
    const gainOf = (options) =>
      Number(!habit(options).flaw) - options.filter(({ flaw }) => !flaw).length / options.length;
    expect(Math.abs(lists.reduce((sum, options) => sum + gainOf(options), 0)) / lists.length).toBeLessThan(0.1);
  });
});

test('the right TTL is sometimes the smallest, sometimes the largest, and sometimes in between', () => {
  const blanks = questions.flatMap(({ answers }) => answers.flatMap(blanksIn)).filter(({ name }) => name === 'ttl');
  const places = blanks.map(({ right, wrong }) =>
    [...new Set(wrong.map(({ id }) => Math.sign(id - right.id)))].sort().join(),
  );
  expect(places).toEqual(expect.arrayContaining(['1', '-1', '-1,1']));
});

test.each([
  [
    'order-saga',
    'undo=compensate&survive-crash=state-row&repeat-safe=step-key&unknown-step=cancel-by-id&ship-last=last',
  ],
  ['cron', 'lock=none&run-key=unique-row&resume=overdue&each-mail=progress'],
  [
    'redis-lock',
    'ttl=30&heartbeat=10&atomic-acquire=one-set&unique-value=random&safe-release=no-delete&renewal=library&backoff=retry-later',
  ],
  [
    'booking',
    'lock=owner&no-lock-first=owner&conditional-update=in-turn&unique-constraint=one-record&expiring-hold=stored&payment-order=authorise',
  ],
])('an unsafe mix of right ways does not pass %s, whatever fills its other blanks', (id, query) => {
  const template = templateOf(questionById(id), 'senior');
  for (const answer of template.answers)
    expect(
      fillingOf(template, { ...completed(template, { lock: answer.id }), ...choicesOfQuery(query) }).open,
    ).toBeDefined();
});

test('what a link brings and the template does not offer is shown, and not judged', () => {
  const query = 'lock=redlock&ttl=3600&heartbeat=6.5&reason=it+is+there';
  const used = choicesIn(opened('redis-lock', query));
  expect(used).toEqual({});
  expect(unusedWordsIn(choicesOfQuery(query), used)).toBe(
    'Redlock · a TTL of 3600 s · a heartbeat every 6.5 s · it is there',
  );
});

test('wrong numbers fail also where their point is above the level', () => {
  expect(firstMissesIn(opened('redis-lock', 'lock=redis&ttl=3600', 'mid'))).toMatchObject([{ point: 'renewal' }]);
});

test('any address opens, and the choices that count give the same template again', { tags: 'slow' }, async () => {
  const template = templateOf(questionById('redis-lock'), 'senior');
  const name = fc.constantFrom('lock', 'because', 'ttl', 'safe-release', '__proto__', 'constructor');
  const pick = fc.oneof(
    fc.constantFrom('redis', 'local-mutex', '30', '3600', 'two-calls', 'constructor', ','),
    fc.jsonValue(),
  );
  const property = fc.property(fc.dictionary(name, fc.oneof(pick, fc.array(pick))), (query) => {
    const filling = fillingOf(template, parseChoices(query));
    expect(fillingOf(template, choicesIn(filling))).toEqual(filling);
  });
  await fc.assert(property, { seed: 75, numRuns: 200 });
});

test('a TTL that was right for an older link’s design is not called wrong in today’s', () => {
  const template = templateOf(questionById('booking'), 'senior');
  const choices = completed(template, openedChoices(choicesOfQuery('lock=redis&ttl=30')));
  expect([firstMissesIn(fillingOf(template, choices)), choices.numbers]).toEqual([[], 'a TTL of 30 s']);
});

// What the template's screen says, to the eye or to a screen reader, at each blank of each answer.
// @module-tag slow
import { AppRouterContext } from 'next/dist/shared/lib/app-router-context.shared-runtime.js';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { stemmer } from 'stemmer';
import { describe, expect, test } from 'vitest';
import { allQuestions, questionById } from '#lib/node/course/practice/questions.ts';
import { templateOf } from '#lib/node/course/practice/templates.ts';
import { choicesOfQuery, type TemplateChoices } from '#lib/practice/template/address.ts';
import { paragraphOf, shortNameOf } from '#lib/practice/template/paragraph.ts';
import { completed } from '#lib/practice/template/template.fixture.ts';
import { type AnswerTemplate, fillingOf } from '#lib/practice/template/template.ts';
import { type Blank, blanksIn, isBlank, textOfSentence } from '#lib/practice/template/whole-answer.ts';
import { Editor } from './editor.tsx';

const htmlOf = (template: AnswerTemplate, choices: TemplateChoices, picked?: string): string =>
  renderToStaticMarkup(
    createElement(
      AppRouterContext,
      { value: {} },
      createElement(Editor, { template, given: { choices }, picked, serverId: '', post: async () => null }),
    ),
  );

const filler =
  /^(an?|the|i|d|s|t|it|its|is|are|to|of|in|on|at|by|as|and|or|if|that|for|with|my|do|does|what|which|when|how|after|because)$/;
const stemsIn = (text: string): string[] =>
  (text.toLowerCase().match(/[a-z\d]+/g) ?? []).filter((word) => !filler.test(word)).map(stemmer);

/** Each answer's words after its blank of this name are replaced. */
function withSecrets(template: AnswerTemplate, name: string): AnswerTemplate {
  const answers = template.answers.map((answer) => {
    let isLater = false;
    function hide(part: string | Blank): string | Blank {
      if (isLater)
        return isBlank(part) ? { ...part, right: { id: 'SECRET', says: 'SECRET', why: 'SECRET' } } : 'SECRET';
      isLater = isBlank(part) && part.name === name;
      return part;
    }
    return { ...answer, paragraphs: answer.paragraphs.map((all) => all.map((parts) => parts.map(hide))) };
  });
  return { ...template, answers };
}

describe.each(allQuestions())('$id', (question) => {
  const template = templateOf(question, 'staff');
  const stops = question.answers
    .map(blanksIn)
    .flatMap((blanks) =>
      blanks.map((_, at) => Object.fromEntries(blanks.slice(0, at).map(({ name, right }) => [name, right.id]))),
    );

  test('nothing that an answer says after the open blank is on the screen', () => {
    for (const choices of stops)
      expect(htmlOf(withSecrets(template, fillingOf(template, choices).open.blank.name), choices)).not.toContain(
        'SECRET',
      );
  });

  test('a total that is shown before the pick of a tool holds for each tool', () => {
    const placeAt = (choices) => htmlOf(template, choices, 'lock').match(/data-place[^>]*>([^<]*)/)[1];
    for (const answer of question.answers) {
      const after = placeAt({ lock: answer.id });
      expect(after).toBe(`1 of ${blanksIn(answer).length}`);
      expect(['First blank', after]).toContain(placeAt({}));
    }
  });

  test('neither a question nor the form brings up a word that only a right option has', () => {
    const hints = stops.flatMap((choices) => {
      const filling = fillingOf(template, choices);
      const { blank, options } = filling.open;
      const { built, form } = paragraphOf(template, filling, blank, false);
      const before = textOfSentence(built.filter((part) => part !== blank));
      const known = stemsIn([question.prompt, before, ...blank.wrong.map(({ says }) => says)].join(' '));
      const telling = options.flatMap(({ says }) => stemsIn(says)).filter((stem) => !known.includes(stem));
      return stemsIn([question.brief, blank.cue.asks, shortNameOf(blank), form].join(' '))
        .filter((stem) => telling.includes(stem))
        .map((stem) => `${filling.answer.id}, ${blank.name}: ${stem}`);
    });
    expect(hints).toEqual([]);
  });

  test('its general form names no tool, and a heartbeat only if each answer has one', () => {
    const filling = fillingOf(template, {});
    const { form } = paragraphOf(template, filling, filling.open.blank, false);
    expect(form).toMatch(/^, because \[why\]\. (.+?\]){3,}\.$/);
    expect(form).not.toMatch(/ZooKeeper|etcd|Redis|PostgreSQL|\blease|TTL|token/i);
    expect(form.includes('[how often]')).toBe(question.answers.every(({ design }) => design.renewSeconds));
  });
});

test('a paragraph without a question waits for the finished answer', () => {
  const shownAt = (level) => {
    const template = templateOf(questionById('which-lock'), level);
    const filling = fillingOf(template, { lock: 'etcd' });
    return textOfSentence(paragraphOf(template, filling, filling.asked.at(-1).blank, false).built);
  };
  expect(shownAt('mid')).toContain('stale tokens. I wouldn’t use Redlock');
  expect(shownAt('staff')).toContain('Here that means both databases');
});

const redisLock = templateOf(questionById('redis-lock'), 'senior');
const statesIn = (html: string): string[] =>
  [...html.matchAll(/<li data-state="(\w+)"/g)].map(([, state]) => state).sort();

test.each([
  ['lock=redis', undefined, []],
  ['lock=redis', 'lock', ['rest', 'rest', 'right']],
  ['lock=local-mutex', 'lock', ['answer', 'rest', 'wrong']],
  ['lock=local-mutex,redis', 'lock', []],
  ['lock=redis&ttl=30', 'ttl', []],
])('only a right first pick that was just made is praised: %s, after %s', (query, picked, states) => {
  expect(statesIn(htmlOf(redisLock, choicesOfQuery(query), picked))).toEqual(states);
});

test.each([
  ['redis-lock', '', undefined, []],
  ['redis-lock', 'lock=local-mutex', 'lock', ['redis']],
  ['leader', 'lock=zookeeper', 'lock', ['zookeeper']],
  ['leader', 'lock=half-vote', 'lock', ['etcd', 'zookeeper', 'lease-row']],
])('a right option says why, but only after the pick: %s?%s', (id, query, picked, explained) => {
  const template = templateOf(questionById(id), 'senior');
  const html = htmlOf(template, choicesOfQuery(query), picked);
  const shown = template.answers.filter((answer) => html.includes(blanksIn(answer)[0].right.why));
  expect(shown.map((answer) => answer.id)).toEqual(explained);
});

test('older choices with two misses in a blank show both, and count and underline it once', () => {
  const choices = {
    lock: blanksIn(redisLock.answers[0])[0]
      .wrong.map(({ id }) => id)
      .join(),
  };
  expect(statesIn(htmlOf(redisLock, choices))).toEqual(['answer', 'wrong', 'wrong']);
  const end = htmlOf(redisLock, completed(redisLock, choices));
  expect(end).toContain('9 of 10');
  expect(end.match(/<mark[^>]* underline /g)).toHaveLength(1);
});

// What the wizard hands to the template passes there, or is asked for the blanks that it lacks. The test is in this
// folder because wizard and practice do not import each other.
import { describe, expect, it } from 'vitest';
import { designOfAdvice } from '#content/wizard/designs.fixture.ts';
import { ends as allEnds } from '#content/wizard/ends.fixture.ts';
import { wizard } from '#content/wizard.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { hearAnswer } from '#lib/node/course/practice/grader.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { templateOf } from '#lib/node/course/practice/templates.ts';
import { type Level, levels } from '#lib/practice/rubric.ts';
import { choicesOfQuery } from '#lib/practice/template/address.ts';
import { blanksOf, completed, firstOpen } from '#lib/practice/template/blanks.ts';
import type { AnswerTemplate, TemplateChoices } from '#lib/practice/template/template.ts';
import { designOfBlanks, verdictOfBlanks } from '#lib/practice/template/verdict.ts';
import { practiceHref } from '#lib/wizard/address.ts';

const questions = new Map(allQuestions().map((question) => [question.id, question]));

/** Every outcome that links to a practice question. */
const ends = allEnds()
  .flatMap(({ outcome }) => (outcome.practice ? [{ ...outcome, practice: outcome.practice }] : []))
  .map((one) => ({
    ...one,
    name: `${one.candidate.id} on ${one.practice.question}`,
    href: practiceHref(one.practice, one.blanks),
  }));
const links = [...new Map(ends.map((end) => [end.name + end.href, end])).values()];

function handedOver({ practice, href }: (typeof ends)[number], level: Level): [AnswerTemplate, TemplateChoices] {
  return [templateOf(questions.get(practice.question)!, level), choicesOfQuery(href.split('?')[1]!)];
}

describe.each(links)('$name', (link) => {
  it.each(levels)('has no flawed choice, and passes once its open blanks are filled (%s)', (level) => {
    expect(verdictOfBlanks(blanksOf(...handedOver(link, level))).flawed).toEqual([]);
    expect(verdictOfBlanks(completed(...handedOver(link, level))).isMet).toBe(true);
  });

  it('names ways that exist, and opens with no other design than the wizard advises', () => {
    const [template, choices] = handedOver(link, 'staff');
    for (const [point, way] of Object.entries(link.blanks.ways ?? {}))
      expect(template.points.find(({ id }) => id === point)?.ways.map(({ id }) => id)).toContain(way);
    const blanks = blanksOf(template, choices);
    const shown = designOfAdvice(link);
    const opened = designOfBlanks(blanks);
    if (shown && firstOpen(blanks)?.name !== 'lock')
      expect(opened).toEqual({ ...shown, ...(opened.check === 'none' && { check: 'none' }) });
  });
});

it('the template asks for the lock again only where its question does not offer the advised one', () => {
  const asked = links.filter((link) => firstOpen(blanksOf(...handedOver(link, 'senior')))?.name === 'lock');
  expect(asked.map(({ name }) => name).sort()).toEqual(['home-region on cron', 'queue on cron', 'queue on leader']);
});

it('a question about one database is never offered as the case of several regions that write', () => {
  expect(ends.some(({ candidate }) => candidate.id === 'spanner')).toBe(false);
  expect(ends.some(({ candidate, practice }) => candidate.id === 'home-region' && !practice.isSimilar)).toBe(false);
});

it.each([
  ['single-flight', 'cache-stampede'],
  ['job-claim', 'long-job'],
  ['escrow', 'flash-sale'],
  ['redis', 'redis-lock'],
  ['select-for-update', 'transfer'],
  ['exclusion-constraint', 'hotel-stay'],
  ['kubernetes-lease', 'kubernetes-leader'],
  ['reservation', 'booking'],
  ['saga', 'order-saga'],
])('%s can lead to the question %s', (candidate, question) => {
  expect(links.map(({ name }) => name)).toContain(`${candidate} on ${question}`);
});

describe('at every outcome of the wizard', { tags: 'slow' }, () => {
  it('a lease is renewed at least three times within its TTL', () => {
    for (const { name, blanks } of links)
      expect(3 * (blanks.heartbeat ?? 0), name).toBeLessThanOrEqual(blanks.ttl ?? 0);
  });

  it.each(['say', 'detail'] as const)('the grader finds no mistake in the text “%s”', (field) => {
    const said = new Map(ends.map((end) => [`${end.practice.question} ${end.candidate[field]}`, end]));
    const accused = [...said.values()].flatMap(({ candidate, practice }) =>
      hearAnswer(practice.question, candidate[field]).mistakes.flatMap(({ id, sure }) =>
        sure ? [`${practice.question}, ${id}: ${candidate[field]}`] : [],
      ),
    );
    expect(accused).toEqual([]);
  });
});

describe('the links of an outcome', () => {
  it.each(
    wizard.candidates.flatMap((one) =>
      [one, ...(one.cases ?? [])].flatMap(({ lesson }) => (lesson ? [[one.id, lesson]] : [])),
    ),
  )('%s has its lesson, %s', (_, slug) => {
    expect(lessonBySlug(slug)?.slug).toBe(slug);
  });
});

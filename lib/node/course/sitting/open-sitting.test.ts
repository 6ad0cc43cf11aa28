// The sitting for an interview tomorrow, planned from the real course.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { quickRecallCards } from '#content/essential-cards.ts';
import { detours, sitting, sittingQuiz } from '#content/sitting.ts';
import { depths } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { addDays } from '#lib/day.ts';
import { minutesOf } from '#lib/plan/minutes.ts';
import { planFor } from '#lib/plan/planner/plan.ts';
import { sittingsOffered } from '#lib/plan/settings.ts';
import { keysReadIn, passageKey, summary } from '#lib/plan/types.ts';
import { newcomersProgress } from '../../server/plan/learner/life.fixture.ts';
import { askedIn, cardsAskedIn } from '../asked-in.fixture.ts';
import { lessonBySlug } from '../lessons.ts';
import { plainText } from '../mdx/mdx.ts';
import { screensOf } from '../mdx/screens.ts';
import { openPath } from '../open-path.ts';
import { coreOf, dealtOf, passageAt, pathChapters } from '../path.ts';
import { questionById } from '../practice/questions.ts';
import { questionById as quizById } from '../quiz/bank.ts';
import { openSitting } from './open-sitting.ts';

const newcomer = await newcomersProgress();

function sittingFor(minutes, { level = 'senior', read = [], known = [], said = new Map(), ...more } = {}) {
  const taught = new Set(read);
  const path = openPath({ taught, begun: new Set(), said, played: new Set(), exercised: new Set() });
  const progress = { ...newcomer, ...path, sitting: openSitting(taught, new Set(known)), ...more };
  return planFor(progress, { interview: addDays(newcomer.today.date, 1), minutes, level }).tonight;
}

const namesOf = (steps) =>
  steps.map((step) => (step.isMisses ? 'misses' : (step.slug ?? [step.kind, step.question ?? []].flat().join(' '))));

test.each([
  [30, 29, 'redis, fencing, redlock-debate, trade-offs, common-mistakes, template which-lock, misses, sheet'],
  [
    60,
    53,
    'seat-14a, redis, fencing, redlock-debate, trade-offs, use-cases, common-mistakes, quiz, answer which-lock, ' +
      'misses, sheet',
  ],
  [
    120,
    113,
    'seat-14a, answer booking, redis, fencing, redlock-debate, trade-offs, break, use-cases, common-mistakes, ' +
      'template which-lock, idempotency, sql, quiz, answer which-lock, mock, misses, sheet',
  ],
])('a newcomer’s %i minutes promise %i, and have all their parts in order', (minutes, promised, names) => {
  for (const level of depths) {
    const steps = sittingFor(minutes, { level });
    expect(namesOf(steps).join(', ')).toBe(names);
    expect(minutesOf(steps)).toBe(promised);
    const listed = sitting.flatMap(({ lesson, sections = {} }) =>
      Object.entries(sections).flatMap(([from, anchors]) =>
        Number(from) > minutes
          ? []
          : anchors.flatMap((anchor) => (anchor === 'core' ? coreOf(lesson) : passageKey(lesson, anchor))),
      ),
    );
    expect(new Set(keysReadIn(steps))).toEqual(new Set(listed));
  }
});

const textOf = (steps) =>
  steps
    .filter(({ kind }) => kind === 'lesson')
    .flatMap(({ slug, passages }) =>
      screensOf(lessonBySlug(slug).tree).filter(({ passage }) => passages.includes(passage)),
    )
    .flatMap(({ nodes }) => nodes.map(plainText))
    .join(' ');

test('the hour explains each thing once, and has pauses and restarts', () => {
  const steps = sittingFor(60);
  const text = textOf(steps);
  for (const explanation of [
    /only if it is absent|if the key is absent/g,
    /each grant gets a higher number|a number that .{0,24}(?:rises|increases)/g,
    /wakes up.{0,60}overwrites/g,
    /cannot tell a (?:dead|slow)/g,
    /watchdog freezes too|stops the watchdog/g,
  ])
    expect(text.match(explanation), String(explanation)).toHaveLength(1);
  expect(keysReadIn(steps)).toContain('redlock-debate#pauses-and-restarts');
});

test('the hour and the cores explain the locks that “Which lock?” offers', () => {
  const read = keysReadIn(sittingFor(60));
  for (const [slug, anchor, explanation] of [
    ['fencing', 'would-a-better-lock-help', /lowest number holds the lock/],
    ['fencing', 'would-a-better-lock-help', /In etcd, each worker adds a key.*token is that key’s number, or revision/],
    ['trade-offs', 'which-one-to-choose', /lease row: .*synchronous replication/],
  ]) {
    expect(textOf([{ kind: 'lesson', slug, passages: [anchor] }])).toMatch(explanation);
    for (const keys of [read, coreOf(slug)]) expect(keys).toContain(passageKey(slug, anchor));
  }
});

test('the hour has the cards for quick recall, the gap after a check, the four properties and what both sides agree on', () => {
  const asked = sittingFor(60).flatMap(({ kind, slug, passages }) =>
    kind === 'lesson' ? cardsAskedIn(slug, passages) : [],
  );
  expect(asked).toEqual(
    expect.arrayContaining([...quickRecallCards, 'pauses-gap', 'properties-four', 'redlock-both-agree']),
  );
});

test.each([30, 60])('%i minutes take no detour, whichever chapters were read before', async (minutes) => {
  const chapters = ['seat-14a', 'redis', 'fencing', 'redlock-debate', 'trade-offs'];
  await fc.assert(
    fc.property(fc.subarray(chapters), fc.boolean(), (slugs, isWhole) => {
      const read = slugs.flatMap(dealtOf).filter((key) => isWhole || !detours.includes(key));
      const steps = sittingFor(minutes, { read });
      expect(keysReadIn(steps).filter((key) => detours.includes(key))).toEqual([]);
      expect(textOf(steps)).not.toMatch(/SKIP LOCKED|home region|expired hold|Kubernetes|Spanner|Study guides often/);
      expect(namesOf(steps).join()).not.toMatch(/wizard|template which-lock,(quiz,)?answer which-lock/);
    }),
    { numRuns: 40 },
  );
});

/** The sections that a step asks about. A chapter's summary stands for its conclusion. */
function askedBy(step, level) {
  if (step.kind === 'quiz')
    return step.questions.map(quizById).map(({ lesson, quiz }) => passageAt(`${lesson}#${quiz.section}`).key);
  if (step.kind !== 'answer' && step.kind !== 'template') return [];
  return questionById(step.question)
    .points.filter((point) => !isBeyond(point.level, level))
    .map(({ section }) => passageAt(section).key.replace(/summarising-the-debate|which-one-to-choose/, summary));
}

describe.each(depths)('at the level %s', (level) => {
  test.each(sittingsOffered)('%i minutes teach every point and quiz question before they ask it', (minutes) => {
    const steps = sittingFor(minutes, { level });
    for (const [at, step] of steps.entries()) {
      // The seat's point for staff is taught with Redis. An answer in own words leaves out what is still untaught.
      const asked = askedBy(step, step.question === 'booking' && level === 'staff' ? 'senior' : level);
      expect(keysReadIn(steps.slice(0, at)), step.kind).toEqual(expect.arrayContaining(asked));
    }
  });

  test('two hours teach every point of a common case that is left for the mock', () => {
    const asked = askedBy({ kind: 'answer', question: 'payments' }, level);
    expect(keysReadIn(sittingFor(120, { level }))).toEqual(expect.arrayContaining(asked));
  });
});

test('the quiz has no half of a pair, and no question that a chapter has just asked', () => {
  const asked = sittingFor(120).flatMap((step) => (step.kind === 'lesson' ? askedIn(step.slug, step.passages) : []));
  expect(asked.filter(({ id }) => sittingQuiz.includes(id))).toEqual([]);
  expect(sittingQuiz.filter((id) => quizById(id).quiz.pair)).toEqual([]);
});

test.each([true, false])('mistakes take no part away from half an hour; made today: %s', (first) => {
  const cards = ['recall-redlock', 'pauses-gap', 'fencing-who-checks', 'fencing-seal'].map((id) => ({
    id,
    depth: 'mid',
    memory: null,
    isMistake: true,
    first,
  }));
  const steps = sittingFor(30, { cards });
  expect(namesOf(steps)).toEqual([...(first ? [] : ['cards']), ...namesOf(sittingFor(30))]);
  expect(minutesOf(steps)).toBe(first ? 29 : 30);
});

test('what was done is skipped, and its minutes go to what a longer sitting has next', () => {
  const steps = sittingFor(60, {
    read: ['seat-14a', 'redis', 'fencing'].flatMap(dealtOf),
    known: sittingQuiz.slice(1),
    hasTemplate: true,
  });
  expect(namesOf(steps)).not.toEqual(expect.arrayContaining([expect.stringMatching(/^(redis|template)/)]));
  expect(steps.find(({ kind }) => kind === 'quiz').questions).toEqual(sittingQuiz.slice(0, 1));
  expect(namesOf(steps)).toContain('answer booking');
  expect(minutesOf(steps)).toBeGreaterThan(45);
});

test.each([
  ['today', 0, {}, undefined],
  ['last week, and is ready', -7, { isReady: true }, undefined],
  ['last week', -7, {}, 4],
  ['today, but only in its template', 0, { isOnlyTemplate: true }, 7],
])('a question that was answered %s gets these minutes', (_, days, more, minutes) => {
  const said = new Map([['booking', { on: addDays(newcomer.today.date, days), share: 0.9, ...more }]]);
  expect(sittingFor(120, { said }).find(({ question }) => question === 'booking')?.minutes).toBe(minutes);
});

test('whatever was read, a sitting fits its minutes, repeats none of it, and ends on the misses and the sheet', async () => {
  const keys = pathChapters().flatMap(({ lesson, passages }) => passages.map((one) => passageKey(lesson, one.anchor)));
  await fc.assert(
    fc.property(fc.integer({ min: 5, max: 180 }), fc.subarray(keys), (minutes, read) => {
      const steps = sittingFor(minutes, { read });
      expect(minutesOf(steps)).toBeLessThanOrEqual(minutes);
      expect(keysReadIn(steps).filter((key) => read.includes(key))).toEqual([]);
      expect(namesOf(steps).slice(-2)).toEqual(['misses', 'sheet']);
      for (const [at, step] of steps.entries())
        if (step.kind === 'quiz' || step.kind === 'template')
          expect([...read, ...keysReadIn(steps.slice(0, at))]).toEqual(expect.arrayContaining(askedBy(step, 'staff')));
    }),
    { numRuns: 50 },
  );
});

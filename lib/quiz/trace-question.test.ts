// The right answers come from the engine: each is compared with the run that the question's own link opens.
// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { histories } from '#content/histories.ts';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import { fromQuery } from '#lib/demo/demo-url.ts';
import { toldTrace, wordingOf } from '#lib/demo/wording.ts';
import { compile, type Scenario, type Trace } from '#lib/lock/index.ts';
import { cardById } from '#lib/node/course/cards.ts';
import { quizzes } from '#lib/node/course/course.fixture.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { judge } from '#lib/node/course/quiz/judge.ts';
import { withoutVerdict } from '#lib/story/replay.ts';
import { isRed, layoutFaults, unlabelledIn } from '#lib/story/story.fixture.ts';
import { maxLines, maxSeed } from './history.ts';
import type { Quiz } from './quiz.ts';
import { type TraceQuestion, type TraceSpec, traceQuestion } from './trace-question.ts';

const inLessons: readonly TraceSpec[] = allLessons().flatMap(({ quizzes }) =>
  quizzes.flatMap(({ demo, ask, property }) => (demo && ask && property ? [{ demo, ask, property }] : [])),
);
const specs: readonly TraceSpec[] = [...histories, ...inLessons];
const scenarioOf = ({ demo }: TraceSpec): Scenario => {
  const found = scenarioById(demo);
  if (!found) throw new Error(`there is no demo '${demo}'`);
  return found;
};
const asked = (spec: TraceSpec, seed: number): TraceQuestion => {
  const question = traceQuestion(scenarioOf(spec), spec, seed);
  if (!question)
    throw new Error(`${spec.demo} has no history to ask '${spec.ask}' of '${spec.property}' about (seed ${seed})`);
  return question;
};

/** The run that the link opens, checked again by the observers. */
function openLinkedRun(question: TraceQuestion): { readonly trace: Trace; readonly cursor: number } {
  const query = Object.fromEntries(new URL(question.href, 'http://x').searchParams);
  const read = fromQuery(compile(scenarioOf(question)), query);
  if (read.kind !== 'place') throw new Error(`the link opens nothing: ${read.kind === 'bad' ? read.why : 'empty'}`);
  return read;
}

const seeds = fc.integer({ min: 0, max: maxSeed });
const anySpec = fc.constantFrom(...specs);

describe('a history made by the engine', () => {
  test('the right answer equals the verdict on the run that the link opens, for every seed', async () => {
    await fc.assert(
      fc.property(anySpec, seeds, (spec, seed) => {
        const question = asked(spec, seed);
        const { trace, cursor } = openLinkedRun(question);
        const found = trace.violations.find(({ property }) => property === spec.property);
        expect(question.brokenAt !== null).toBe(found !== undefined);
        expect(cursor).toBe(found ? found.step + 1 : trace.steps.length);
        if (found)
          expect(question.told).toBe(
            toldTrace(compile(scenarioOf(spec)), trace).violations.find((one) => one.property === spec.property).words,
          );
        const right = question.options[question.right];
        if (spec.ask === 'safe') expect(right?.text).toBe(found ? 'Not safe' : 'Safe');
        else expect(right?.line ?? null).toBe(question.brokenAt);
        if (found)
          expect(question.lines[question.brokenAt ?? -1]?.time).toBe(
            wordingOf(scenarioOf(spec)).time(trace.steps[found.step].at.$at),
          );
      }),
      { numRuns: 60 },
    );
  });

  test('the picture labels every mark, numbers the offered steps, and hides its verdict until the answer', async () => {
    await fc.assert(
      fc.property(anySpec, seeds, (spec, seed) => {
        const { picture, options, offered, right, brokenAt } = asked(spec, seed);
        expect([...layoutFaults(picture), ...unlabelledIn(picture)]).toEqual([]);
        expect([offered.includes(right), offered.length <= 4]).toEqual([true, true]);
        const pins = picture.labels.filter(({ tone }) => tone === 'chip').map(({ text }) => Number(text));
        expect(pins).toEqual(offered.flatMap((at, place) => (options[at].line === null ? [] : place + 1)));
        expect(isRed(picture)).toBe(brokenAt !== null);
        const open = withoutVerdict(picture);
        const hasVerdict = open.labels.some(({ tone }) => ['broken', 'inverse', 'held'].includes(tone));
        expect([isRed(open), hasVerdict]).toEqual([false, false]);
      }),
      { numRuns: 300 },
    );
  });

  test('an option names a write by the token that the picture gives it', async () => {
    const tokenIn = (text) => /token \d+/.exec(text)?.[0];
    await fc.assert(
      fc.property(anySpec, seeds, (spec, seed) => {
        const { picture, options } = asked(spec, seed);
        const drawn = picture.labels.filter(({ text }) => text.startsWith('writes')).map(({ text }) => tokenIn(text));
        for (const { text } of options.filter((option) => /^\S+ writes \d/.test(option.text)))
          expect(drawn, text).toContain(tokenIn(text));
      }),
      { numRuns: 60 },
    );
  });

  test('the same seed gives the same question', async () => {
    await fc.assert(
      fc.property(anySpec, seeds, (spec, seed) => {
        expect(asked(spec, seed)).toEqual(asked(spec, seed));
      }),
      { numRuns: 25 },
    );
  });

  test('there is exactly one right option, and no option twice', async () => {
    await fc.assert(
      fc.property(anySpec, seeds, (spec, seed) => {
        const question = asked(spec, seed);
        expect(question.options.length).toBeGreaterThanOrEqual(2);
        expect(question.options[question.right]).toBeDefined();
        const quiz = { ...plain, kind: 'trace', ...spec } as Quiz;
        expect(judge(quiz, [seed, question.right])).toBe(true);
        expect(judge(quiz, [seed, (question.right + 1) % question.options.length])).toBe(false);
        expect(judge(quiz, [seed, question.options.length])).toBeNull();
        const places = question.options.map(({ text, line }) => `${line} ${text}`);
        expect(new Set(places).size).toBe(places.length);
      }),
      { numRuns: 25 },
    );
  });

  test('a history is long enough to contain a mistake, and never longer than its limit', async () => {
    await fc.assert(
      fc.property(anySpec, seeds, (spec, seed) => {
        const { lines } = asked(spec, seed);
        expect(lines.length).toBeGreaterThanOrEqual(4);
        expect(lines.length).toBeLessThanOrEqual(maxLines);
        for (const { text } of lines) expect(text).toMatch(/\S.*\.$/);
      }),
      { numRuns: 60 },
    );
  });
});

const many = Array.from({ length: 12 }, (_, seed) => seed + 1);

describe.each(specs.map((spec) => [`${spec.demo}: ${spec.ask} of ${spec.property}`, spec] as const))(
  '%s',
  (_, spec) => {
    const questions = many.map((seed) => asked(spec, seed));

    test('differs from seed to seed', () => {
      const distinct = new Set(questions.map(({ lines }) => lines.map(({ time, text }) => `${time} ${text}`).join()));
      expect(distinct.size).toBeGreaterThanOrEqual(4);
    });

    test('both results occur, neither of them rarely', () => {
      const broken = questions.filter(({ brokenAt }) => brokenAt !== null).length;
      // A question about the breaking step always has one. Two clients who book without a lock are never safe.
      if (spec.ask === 'step' || spec.demo === 'seat-14a-two') expect(broken).toBe(many.length);
      else {
        expect(broken).toBeGreaterThanOrEqual(many.length / 4);
        expect(broken).toBeLessThanOrEqual((many.length * 3) / 4);
      }
    });
  },
);

describe('impossible questions', () => {
  test('a property that the scenario claims nothing about, or that no finite history can show', () => {
    for (const scenario of scenarios) {
      for (const property of ['nobody-stuck', 'somebody-finishes', 'no-such-property', 'constructor']) {
        expect(traceQuestion(scenario, { ask: 'safe', property }, 1)).toBeNull();
      }
    }
  });

  test('which write to refuse, for a property that no write breaks', () => {
    expect(
      traceQuestion(
        scenarioOf({ demo: 'pause-no-fence' } as TraceSpec),
        { ask: 'refused', property: 'one-believer' },
        1,
      ),
    ).toBeNull();
  });

  test.each([[[-1, 0]], [[1.5, 0]], [[maxSeed + 1, 0]], [[1]], [[1, 2, 3]], [7]])(
    '%j is no answer to a history',
    (given) => {
      const quiz = { ...plain, kind: 'trace', demo: 'pause-no-fence', ask: 'safe', property: 'no-lost-update' } as Quiz;
      expect(judge(quiz, given as number[])).toBeNull();
    },
  );
});

describe('the questions outside of lessons', () => {
  test('each has a unique id and a card of the course', () => {
    const ids = histories.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    expect(quizzes.filter(({ id }) => ids.includes(id))).toEqual([]);
    expect(histories.filter(({ card }) => !cardById(card)).map(({ id, card }) => `${id}: ${card}`)).toEqual([]);
  });
});

const plain = { id: 'a', question: 'q', card: 'c', options: [], depth: 'mid' } as const;

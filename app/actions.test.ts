// Every server action is a public address. Whatever anyone posts to it, it does not throw, writes nothing and creates
// no guest.
import { randomUUID } from 'node:crypto';
import * as fc from 'fast-check';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { placement } from '#content/path.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { startSession } from '#lib/node/server/session/session.ts';
import { pose } from '#lib/quiz/prediction.ts';
import { type Action, allActions } from './actions.fixture.ts';

const actions = allActions.map(({ file, name, run }) => [`${file} ${name}`, run] as const);
const named = (name: string): Action => actions.find(([title]) => title.endsWith(` ${name}`))![1];

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());
beforeEach(() => site.cookies.clear());

/**
 * Whether the result reports a failure: a kind other than saved, a form's state with its messages, or no answer at all.
 */
function expectFailure(result: unknown): void {
  if (result === undefined || result === null) return;
  expect(result).toBeTypeOf('object');
  const { kind, message, errors } = result as Record<string, unknown>;
  expect(kind ?? message ?? errors).toBeDefined();
  expect(kind).not.toBe('saved');
}

async function expectRefused(run: Action, inputs: readonly unknown[]): Promise<void> {
  const before = await site.everything();
  expectFailure(await run(...inputs));
  expect(await site.everything()).toEqual(before);
  expect(site.cookies.size).toBe(0);
}

const long = 'x'.repeat(200_000);
const junk: readonly unknown[] = [
  undefined,
  null,
  true,
  0,
  -1,
  1.5,
  Number.NaN,
  Number.POSITIVE_INFINITY,
  10n,
  '',
  'text',
  long,
  [],
  [null],
  [[]],
  {},
  { id: null },
  { kind: 'grade' },
  { toString: null },
  JSON.parse('{"__proto__":{"id":1}}'),
  new Date(0),
  new Map(),
  new Set([1]),
  new Uint8Array(3),
  Promise.resolve(),
  Symbol('s'),
  () => 1,
  new FormData(),
  Object.create(null),
  { cardIds: long },
  { id: [long], cardId: { $ne: '' } },
];

function form(entries: readonly (readonly [string, string | Blob])[]): FormData {
  const data = new FormData();
  for (const [name, value] of entries) data.append(name, value);
  return data;
}

describe.each(actions)('%s', (_, run) => {
  test('answers junk with a failure and writes nothing, in whichever argument the junk is', {
    tags: 'slow',
  }, async () => {
    const before = await site.everything();
    for (const one of junk) {
      for (const inputs of [[one], [one, one], [null, one], [one, new FormData()]]) expectFailure(await run(...inputs));
    }
    expectFailure(await run());
    expect(await site.everything()).toEqual(before);
    expect(site.cookies.size).toBe(0);
  });

  test('answers any value with a failure and writes nothing', { tags: 'slow' }, async () => {
    const before = await site.everything();
    await fc.assert(
      fc.property(fc.array(fc.anything({ withDate: true, withMap: true }), { maxLength: 3 }), async (inputs) => {
        expectFailure(await run(...inputs));
      }),
      { numRuns: 60 },
    );
    expect(await site.everything()).toEqual(before);
  });

  test('answers a form of odd fields with a failure and writes nothing', { tags: 'slow' }, async () => {
    const names = ['id', 'questionId', 'email', 'password', 'ticked', 'lock', 'ttl', '$ACTION_ID', '__proto__'];
    const field = fc.tuple(
      fc.constantFrom(...names),
      fc.oneof(
        fc.string(),
        fc.constant(long),
        fc.constant(new Blob(['file'])),
        fc.constantFrom('ada@', '"', '\0', '-1', 'NaN'),
      ),
    );
    const before = await site.everything();
    await fc.assert(
      fc.property(fc.array(field, { maxLength: 6 }), async (entries) => {
        for (const inputs of [[form(entries)], [null, form(entries)]]) expectFailure(await run(...inputs));
      }),
      { numRuns: 30 },
    );
    expect(await site.everything()).toEqual(before);
  });
});

test('the actions of every journey are among those found', () => {
  const names = actions.map(([title]) => title.split(' ')[1]);
  const known = ['createAccount', 'read', 'answer', 'keep', 'postAside', 'prediction', 'template', 'ticks'];
  expect(names).toEqual(expect.arrayContaining(known));
});

// ---- inputs with one wrong field ------------------------------------------------------------------------------------

const card = allCards()[0]!.id;
// Not of the placement test, where an empty answer means “I don’t know” even without a sureness.
const quiz = allLessons()
  .flatMap((lesson) => lesson.quizzes)
  .find((one) => one.kind === 'single' && !placement.some(({ quiz }) => quiz === one.id))!;
const id = randomUUID();

const right: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
  read: { slug: 'fencing' },
  answer: { id, quizId: quiz.id, given: [0] },
  keep: { id, cardId: card },
  prediction: { id, demo: 'crash-holder', question: 'after-crash', given: 'never', sureness: 2 },
};
const almost: readonly unknown[] = [
  undefined,
  null,
  true,
  '',
  'nowhere',
  '__proto__',
  'constructor',
  long,
  `${id} `,
  `' OR '1'='1`,
  -1,
  0.5,
  Number.NaN,
  Number.MAX_VALUE,
  7,
  [],
  [99],
  ['0'],
  [0, 0],
  [-1],
  [card, 'nowhere'],
  {},
  { 0: card },
];
const fields = Object.entries(right).flatMap(([name, input]) =>
  Object.keys(input).map((field) => [name, field] as const),
);

describe('an input with one wrong field is refused, and nothing is written', () => {
  test.each(fields)('%s with a wrong %s', async (name, field) => {
    const before = await site.everything();
    for (const value of almost) {
      expectFailure(await named(name)({ ...right[name], [field]: value }));
    }
    const { [field]: _, ...without } = right[name]!;
    expectFailure(await named(name)(without));
    expectFailure(await named(name)({ ...right[name], userId: 'somebody' }));
    expect(await site.everything()).toEqual(before);
    expect(site.cookies.size).toBe(0);
  });

  test.each(Object.keys(right))('%s is saved when nothing is wrong with it, and makes a guest', async (name) => {
    const users = await site.db.user.count();
    const fresh = name === 'read' ? {} : { id: randomUUID() };
    expect(await named(name)({ ...right[name], ...fresh })).toMatchObject({ kind: 'saved' });
    expect(site.cookies.size).toBe(1);
    expect(await site.db.user.count()).toBe(users + 1);
  });
});

test('the server decides what was right, and refuses questions and options that no lesson has', async () => {
  const [lesson] = allLessons().filter(({ predictions }) => predictions.length > 0);
  const { demo, question } = lesson!.predictions[0]!;
  const { options, right: truth } = pose(scenarioById(demo)!, question);
  const wrong = options.find(({ id }) => id !== truth)!.id;
  const said = (given: string) => ({ id: randomUUID(), demo, question, given, sureness: 1 });
  expect(await named('prediction')(said(truth))).toMatchObject({ kind: 'saved', correct: true });
  expect(await named('prediction')(said(wrong))).toMatchObject({ kind: 'saved', correct: false });
  site.cookies.clear();
  await expectRefused(named('prediction'), [{ ...said(truth), correct: true }]);
  await expectRefused(named('prediction'), [said('none-of-these')]);
  await expectRefused(named('prediction'), [{ ...said(truth), demo: 'seat-14a-fenced' }]);
  await expectRefused(named('prediction'), [{ ...said(truth), question: '__proto__' }]);
});

test('a template with an open blank or an unknown question is refused before a guest is created', async () => {
  const attempt = { id: randomUUID(), questionId: 'nowhere', level: 'mid', choices: 'lock=none' };
  await expectRefused(named('template'), [{ ...attempt, questionId: 'booking' }]);
  await expectRefused(named('template'), [attempt]);
  await expectRefused(named('postAttempt'), [form(Object.entries(attempt))]);
});

describe('signing up', () => {
  const typed = (email: string, password: string) => form([...Object.entries({ email, password })]);
  const state = { email: '', errors: {} };

  test('names the field with each error, and keeps the e-mail that was typed', async () => {
    expect(await named('createAccount')(state, typed('ada', 'short'))).toEqual({
      email: 'ada',
      errors: { email: 'That is not an e-mail address.', password: 'Use at least 10 characters.' },
    });
  });

  test('adds an account to the guest of this browser, and leads to it', { tags: 'slow' }, async () => {
    const guest = await site.newUser();
    await startSession(guest);
    const moved = named('createAccount')(state, typed('Ada@example.org', 'correct horse'));
    await expect(moved).rejects.toMatchObject({ digest: expect.stringContaining('/account') });
    expect(await site.db.user.findUnique({ where: { email: 'ada@example.org' } })).toMatchObject({ id: guest });
  });

  test('gives a message for a taken e-mail, and for a second time', async () => {
    const { id, sessionVersion } = await site.db.user.update({
      where: { id: await site.newUser() },
      data: { email: 'taken@example.org' },
    });
    await startSession(await site.newUser());
    expect(await named('createAccount')(state, typed('taken@example.org', 'correct horse'))).toMatchObject({
      errors: { email: expect.stringMatching(/already an account/) },
    });
    await startSession(id, sessionVersion);
    expect(await named('createAccount')(state, typed('new@example.org', 'correct horse'))).toMatchObject({
      errors: { form: expect.stringMatching(/already signed in/) },
    });
  });
});

// Signing up and signing in lose nothing that a guest has learned. Runs on a real database.

import { randomUUID } from 'node:crypto';
import * as fc from 'fast-check';
import { FSRS6_DEFAULT_WEIGHTS } from 'ts-fsrs/models/fsrs-6';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { effectiveEvents, fold, isAside } from '#lib/cards/schedule/fold.ts';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';
import { dayAt } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { env } from '#lib/node/settings/schema.ts';
import { transact } from '#lib/node/store/database.ts';
import { fillTables } from '#lib/node/store/fill-tables.fixture.ts';
import { eventOf, memoryOf } from '#lib/node/store/rows.fixture.ts';
import { dayMs } from '#lib/time.ts';
import { storeEvents } from '../cards/card-log.ts';
import { appendEvent, type NewEvent } from '../cards/reviews.ts';
import { storeFit } from '../cards/stats/store.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { loadDeck } from '../plan/due-cards.ts';
import { storeTemplate } from '../practice/answers.fixture.ts';
import { storeAnswer } from '../quiz/save-answer.ts';
import { takeGuess } from '../session/limits.ts';
import { findViewer } from '../session/viewer.ts';
import { userOfOAuth as sessionOfOAuth, signUp } from './account.ts';
import { authOptions } from './auth.ts';
import { changeEmail, changePassword } from './changes.ts';
import { emailSchema, passwordSchema } from './credentials.ts';
import { mergeGuest } from './merge-guest.ts';
import { outsideProviders } from './oauth-options.ts';
import { accountOfToken, createResetLink } from './reset.ts';
import { checkPassword } from './sign-in.ts';

const now = Date.UTC(2026, 2, 1, 9);
const [first, second, third] = allCards().map((card) => card.id) as [string, string, string];
const [lessonA, lessonB] = allLessons().map((lesson) => lesson.slug) as [string, string];
const quiz = allLessons()
  .flatMap((lesson) => lesson.quizzes)
  .find((one) => one.kind === 'single')!;
const password = 'correct horse';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const userOfOAuth = async (...all: Parameters<typeof sessionOfOAuth>) => (await sessionOfOAuth(...all)).userId;
const newEmail = () => `${randomUUID()}@example.org`;
const grade = (userId: string, cardId: string, given: GradeNumber, at: number) =>
  appendEvent(userId, { id: randomUUID(), cardId, seenVersion: 'any', kind: 'grade', grade: given }, at);

async function withAccount(): Promise<{ id: string; email: string }> {
  const id = await site.newUser();
  const email = newEmail();
  expect(await signUp(id, email, password)).toEqual({ kind: 'saved', userId: id, version: expect.any(Number) });
  return { id, email };
}

/** Saves a review, a read lesson, a quiz answer and a practice answer. */
async function learn(userId: string, cardId: string, at: number): Promise<void> {
  await grade(userId, cardId, 3, at);
  await storeLessonRead(userId, lessonA, at);
  await storeAnswer(userId, { id: randomUUID(), quizId: quiz.id, given: [0] }, at);
  await storeTemplate(userId, 'booking', at);
}

const kept = async (userId: string) => ({
  states: await site.db.cardState.findMany({ where: { userId }, orderBy: { cardId: 'asc' } }),
  logs: await site.db.reviewLog.findMany({ where: { userId }, orderBy: [{ cardId: 'asc' }, { version: 'asc' }] }),
  read: await site.db.lessonRead.findMany({ where: { userId }, orderBy: { slug: 'asc' } }),
  answers: await site.db.quizAnswer.findMany({ where: { userId }, orderBy: { id: 'asc' } }),
  attempts: await site.db.attempt.findMany({ where: { userId }, orderBy: { id: 'asc' } }),
});
type Kept = Awaited<ReturnType<typeof kept>>;

/** The rows without their user and version, which carrying over changes. */
const contents = ({ logs, read, answers, attempts }: Kept) => ({
  logs: logs.map(({ userId: _, version: __, seen: ___, ...row }) => row),
  read: read.map((row) => row.slug),
  answers: answers.map((row) => row.id),
  attempts: attempts.map((row) => row.id),
});

function expectFolded({ states, logs }: Kept): void {
  expect(new Set(states.map((row) => row.cardId))).toEqual(new Set(logs.map((row) => row.cardId)));
  for (const state of states) {
    const rows = logs.filter((row) => row.cardId === state.cardId);
    expect(rows.map((row) => row.version)).toEqual(rows.map((_, at) => at + 1));
    expect(state.version).toBe(rows.length);
    expect(memoryOf(state)).toEqual(fold(state.cardId, rows.map(eventOf), null));
    expect(state.aside).toBe(isAside(rows.map(eventOf)));
  }
}

describe('the typed text', () => {
  test('an e-mail address is the same with capitals and spaces around it', () => {
    expect(emailSchema.parse('  Ada@Example.ORG ')).toBe('ada@example.org');
  });

  test.each(['', 'ada', 'ada@', '@example.org', 'a b@example.org', `${'a'.repeat(250)}@example.org`, 'ada@example'])(
    '“%s” is no e-mail address',
    (typed) => expect(emailSchema.safeParse(typed).success).toBe(false),
  );

  test('a password has from 10 to 200 characters', () => {
    const fits = (length: number) => passwordSchema.safeParse('x'.repeat(length)).success;
    expect([9, 10, 200, 201].map(fits)).toEqual([false, true, true, false]);
  });
});

describe('signing up', () => {
  test('keeps the user and everything the guest learned', async () => {
    const id = await site.newUser();
    await learn(id, first, now);
    const before = await kept(id);
    const email = newEmail();
    expect(await signUp(id, email, password)).toEqual({ kind: 'saved', userId: id, version: expect.any(Number) });
    expect(await kept(id)).toEqual(before);
    expect(await checkPassword(email, password, now)).toEqual({
      kind: 'signed-in',
      userId: id,
      version: expect.any(Number),
    });
  });

  test('with the e-mail of an existing account changes neither of the two', async () => {
    const { id, email } = await withAccount();
    const guest = await site.newUser();
    const before = await site.everything();
    expect(await signUp(guest, email, 'another password')).toEqual({ kind: 'email-taken' });
    expect(await site.everything()).toEqual(before);
    expect(await checkPassword(email, password, now)).toMatchObject({ kind: 'signed-in', userId: id });
  });

  test('twice does not change the e-mail or the password', async () => {
    const { id, email } = await withAccount();
    const before = await site.everything();
    expect(await signUp(id, newEmail(), 'another password')).toEqual({ kind: 'has-account' });
    expect(await site.everything()).toEqual(before);
    expect(await checkPassword(email, password, now)).toMatchObject({ kind: 'signed-in' });
  });

  test('of two guests at once with the same e-mail succeeds for one', async () => {
    const one = await site.newUser();
    const two = await site.newUser();
    const email = newEmail();
    const results = await Promise.all([signUp(one, email, password), signUp(two, email, password)]);
    expect(results.map((result) => result.kind).sort()).toEqual(['email-taken', 'saved']);
  });

  test('of a user who does not exist creates none', async () => {
    const before = await site.everything();
    expect((await signUp(randomUUID(), newEmail(), password)).kind).toBe('has-account');
    expect(await site.everything()).toEqual(before);
  });
});

describe('signing in', () => {
  test('gives the same answer for a wrong password and an unknown e-mail', async () => {
    const { email } = await withAccount();
    expect(await checkPassword(email, 'wrong password', now)).toEqual({ kind: 'wrong' });
    expect(await checkPassword(newEmail(), password, now)).toEqual({ kind: 'wrong' });
  });

  test('is refused after ten wrong passwords, even with the right one, for a quarter of an hour', async () => {
    const { email } = await withAccount();
    for (let at = 0; at < 10; at += 1)
      expect(await checkPassword(email, 'wrong password', now)).toEqual({ kind: 'wrong' });
    expect(await checkPassword(email, password, now + 15 * 60_000 - 1)).toEqual({ kind: 'throttled' });
    expect(await checkPassword(email, password, now + 15 * 60_000)).toMatchObject({ kind: 'signed-in' });
  });

  test('with the right password resets the count', async () => {
    const { email } = await withAccount();
    for (let at = 0; at < 9; at += 1) await takeGuess(email, null, now);
    expect(await checkPassword(email, password, now)).toMatchObject({ kind: 'signed-in' });
    expect(await checkPassword(email, 'wrong password', now)).toEqual({ kind: 'wrong' });
    expect(await checkPassword(email, password, now)).toMatchObject({ kind: 'signed-in' });
  });

  test('does not allow faster guessing with parallel tries', async () => {
    const { email } = await withAccount();
    const guesses = Array.from({ length: 30 }, (_, at) => checkPassword(email, `wrong password ${at}`, now));
    const kinds = (await Promise.all(guesses)).map((result) => result.kind);
    expect(kinds.filter((kind) => kind === 'wrong')).toHaveLength(10);
    expect(kinds.filter((kind) => kind === 'throttled')).toHaveLength(20);
  });
});

describe('moving a guest into an account', () => {
  test('moves everything, and the guest is gone', async () => {
    const { id: account } = await withAccount();
    const guest = await site.newUser();
    await learn(guest, first, now);
    const before = await kept(guest);
    await mergeGuest(guest, account);
    const after = await kept(account);
    expect(contents(after)).toEqual(contents(before));
    expect(after.states.map(({ userId: _, ...row }) => row)).toEqual(before.states.map(({ userId: _, ...row }) => row));
    expect(await site.db.user.findUnique({ where: { id: guest } })).toBeNull();
    expect(contents(await kept(guest))).toEqual({ logs: [], read: [], answers: [], attempts: [] });
  });

  test('moves the rows of every table that refers to users, including tables added later', {
    tags: 'slow',
  }, async () => {
    const { id: account } = await withAccount();
    const guest = await site.newUser();
    await learn(guest, first, now);
    // A user with a GitHub or Google identity is not a guest.
    await fillTables(guest, ['OAuthAccount']);
    await site.db.fit.update({ where: { userId: guest }, data: { weights: JSON.stringify(FSRS6_DEFAULT_WEIGHTS) } });
    await storeFit(guest, { weights: FSRS6_DEFAULT_WEIGHTS, reviews: 400, lossBefore: 0.4, lossAfter: 0.3, at: now });
    const rows = async () =>
      Object.entries(await site.everything()).flatMap(([table, all]) =>
        all.map((row) => `${table} ${JSON.stringify(row)}`).filter((row) => !row.includes(`User {"id":"${guest}"`)),
      );
    const before = await rows();
    await mergeGuest(guest, account);
    const pointer = `MergedGuest ${JSON.stringify({ id: guest, ownerId: account })}`;
    expect((await rows()).sort()).toEqual([...before.map((row) => row.replaceAll(guest, account)), pointer].sort());
  });

  test('keeps the data of the account; a lesson that both have read counts once, from the account’s reading', async () => {
    const { id: account } = await withAccount();
    const guest = await site.newUser();
    await learn(account, first, now - 5 * dayMs);
    await learn(guest, second, now);
    await storeLessonRead(guest, lessonB, now);
    await mergeGuest(guest, account);
    const { read, answers, attempts, logs } = await kept(account);
    expect(read.map((row) => [row.slug, row.at.getTime()]).sort()).toEqual(
      [
        [lessonA, now - 5 * dayMs],
        [lessonB, now],
      ].sort(),
    );
    expect([answers.length, attempts.length]).toEqual([2, 2]);
    expect(new Set(logs.map((row) => row.cardId))).toEqual(new Set([first, second]));
  });

  test('keeps the guest’s newer reading of a lesson that was corrected after the account read it', async () => {
    const { id: account } = await withAccount();
    const guest = await site.newUser();
    const { slug, revised } = allLessons().find((lesson) => lesson.revised.length > 0)!;
    const corrected = Date.parse(revised.at(-1)!.at);
    await storeLessonRead(account, slug, corrected - dayMs);
    await storeLessonRead(guest, slug, corrected + dayMs);
    await mergeGuest(guest, account);
    expect((await kept(account)).read.map((row) => row.at.getTime())).toEqual([corrected + dayMs]);
  });

  test('joins both histories of a card in the order in which the reviews happened', async () => {
    const { id: account } = await withAccount();
    const guest = await site.newUser();
    await grade(account, first, 3, now);
    await grade(guest, first, 1, now + dayMs);
    await grade(account, first, 4, now + 2 * dayMs);
    await mergeGuest(guest, account);
    const after = await kept(account);
    expect(effectiveEvents(after.logs.map(eventOf))).toMatchObject([{ grade: 3 }, { grade: 1 }, { grade: 4 }]);
    expectFolded(after);
    expect(await grade(account, first, 3, now + 3 * dayMs)).toMatchObject({ kind: 'saved', version: 4 });
  });

  test('keeps a card set aside if the guest did that last', async () => {
    const { id: account } = await withAccount();
    const guest = await site.newUser();
    await grade(account, first, 3, now);
    await appendEvent(guest, { id: randomUUID(), cardId: first, seenVersion: 0, kind: 'aside' }, now + dayMs);
    await mergeGuest(guest, account);
    expect((await kept(account)).states).toMatchObject([{ cardId: first, aside: true, reps: 1 }]);
  });

  test('loses no event of any two histories, and the state of each card is the fold of its log', {
    tags: 'slow',
  }, async () => {
    const event = fc.record({
      who: fc.constantFrom('guest', 'account'),
      cardId: fc.constantFrom(first, second, third),
      kind: fc.constantFrom<NewEvent['kind']>('grade', 'grade', 'undo', 'bring', 'aside', 'back'),
      grade: fc.constantFrom<GradeNumber>(1, 2, 3, 4),
      gap: fc.oneof(fc.constant(0), fc.integer({ min: 0, max: 20 * dayMs })),
    });
    await fc.assert(
      fc.property(fc.array(event, { maxLength: 12 }), async (events) => {
        const guest = await site.newUser();
        const account = (await withAccount()).id;
        let at = now;
        let last = '';
        for (const { who, gap, ...rest } of events) {
          // What both did in the same millisecond would count as one event that was copied.
          at += gap + (who === last ? 0 : 1);
          last = who;
          const wanted = { id: randomUUID(), seenVersion: 'any', ...rest } as NewEvent;
          await appendEvent(who === 'guest' ? guest : account, wanted, at);
        }
        const ids = [...(await kept(guest)).logs, ...(await kept(account)).logs].map((row) => row.id);
        await mergeGuest(guest, account);
        const after = await kept(account);
        expect(after.logs.map((row) => row.id).sort()).toEqual(ids.sort());
        expectFolded(after);
      }),
      { numRuns: 12 },
    );
  });

  test('moves half a year of a diligent guest at once', { tags: 'slow' }, async () => {
    const { id: account } = await withAccount();
    const guest = await site.newUser();
    const cards = allCards().slice(0, 100);
    for (const [turn, userId] of [guest, account].entries()) {
      const good = (_, seen) => ({
        id: randomUUID(),
        kind: 'grade',
        grade: 3,
        at: now + (2 * seen + turn) * dayMs,
        seen,
      });
      const changes = cards.map(({ id }) => ({ cardId: id, log: [], added: Array.from({ length: 15 }, good) }));
      await transact(userId, (tx) => storeEvents(tx, changes));
    }
    await mergeGuest(guest, account);
    const after = await kept(account);
    expect(after.logs).toHaveLength(30 * cards.length);
    expectFolded(after);
  });

  test('does nothing to a user who has an account, by e-mail or from a provider', async () => {
    const { id: account } = await withAccount();
    const { id: byEmail } = await withAccount();
    const identity = { provider: 'github', providerAccountId: randomUUID(), name: 'Ada' };
    const byGitHub = await userOfOAuth(identity, null);
    for (const user of [byEmail, byGitHub, account, randomUUID()]) {
      if (user === byEmail || user === byGitHub) await learn(user, first, now);
      const before = await site.everything();
      await mergeGuest(user, account);
      expect(await site.everything()).toEqual(before);
    }
  });

  test('changes nothing the second time, for instance when the browser repeats its request', async () => {
    const { id: account } = await withAccount();
    const guest = await site.newUser();
    await learn(guest, first, now);
    await Promise.all([mergeGuest(guest, account), mergeGuest(guest, account)]);
    const before = await site.everything();
    await mergeGuest(guest, account);
    expect(await site.everything()).toEqual(before);
  });
});

describe('an identity from a provider', () => {
  const identity = (id: string = randomUUID()) => ({ provider: 'github', providerAccountId: id, name: 'Ada' });

  test('is added to the guest of this browser, who keeps everything', async () => {
    const guest = await site.newUser();
    await learn(guest, first, now);
    const before = await kept(guest);
    expect(await userOfOAuth(identity(), guest)).toBe(guest);
    expect(await kept(guest)).toEqual(before);
    expect(await site.db.user.findUnique({ where: { id: guest } })).toMatchObject({ name: 'Ada' });
    expect(await findViewer({ userId: guest, version: 0 }), 'the guest’s cookie has ended').toBeNull();
  });

  test('finds the same user on every device, and moves what a guest learned there', async () => {
    const who = identity();
    const user = await userOfOAuth(who, null);
    expect(await userOfOAuth(who, null)).toBe(user);
    const guest = await site.newUser();
    await grade(guest, first, 4, now);
    expect(await userOfOAuth(who, guest)).toBe(user);
    expect((await loadDeck(user, dayAt(now + 300 * dayMs, 'UTC'))).cards.map((one) => one.card.id)).toEqual([first]);
  });

  test('that signs in twice at once gets one user', async () => {
    const who = identity();
    const [one, other] = await Promise.all([userOfOAuth(who, null), userOfOAuth(who, await site.newUser())]);
    expect(other).toBe(one);
  });

  test('with the same number from another provider belongs to another user', async () => {
    const id = randomUUID();
    const github = await userOfOAuth(identity(id), null);
    expect(await userOfOAuth({ ...identity(id), provider: 'google' }, null)).not.toBe(github);
  });

  test('creates a new user if the user of the browser no longer exists', async () => {
    const gone = randomUUID();
    expect(await userOfOAuth(identity(), gone)).not.toBe(gone);
  });
});

test('a link that ends while its new password is checked changes nothing', async () => {
  const email = `${randomUUID()}@example.org`;
  const session = await signUp(null, email, password);
  const token = new URL(await createResetLink(email, 'http://localhost', now)).searchParams.get('token');
  const permit = await accountOfToken(token, now);
  await changeEmail(session, `new-${email}`);
  expect(await changePassword(permit, 'another long phrase')).toEqual({ kind: 'signed-out' });
});

describe('the settings of next-auth', () => {
  type Authorize = (credentials: unknown, request: unknown) => Promise<{ id: string } | null>;
  const authorize = (currentUserId: string | null, credentials: unknown) => {
    const [provider] = authOptions(currentUserId).providers as unknown as { options: { authorize: Authorize } }[];
    return provider!.options.authorize(credentials, {});
  };

  test('accept any spelling of the e-mail, and move this browser’s guest into the account', async () => {
    const { id, email } = await withAccount();
    const guest = await site.newUser();
    await learn(guest, first, now);
    expect(await authorize(guest, { email: ` ${email.toUpperCase()} `, password })).toEqual({
      id,
      version: expect.any(Number),
    });
    expect((await kept(id)).logs).toHaveLength(1);
  });

  test('move nothing after a wrong password', async () => {
    const { email } = await withAccount();
    const guest = await site.newUser();
    const before = await site.everything();
    expect(await authorize(guest, { email, password: 'wrong password' })).toBeNull();
    expect(await site.everything()).toEqual(before);
  });

  test('refuse malformed input without throwing', async () => {
    for (const odd of [
      undefined,
      null,
      {},
      { email: 'x' },
      { email: [], password: {} },
      { email: newEmail() },
      'text',
    ]) {
      expect(await authorize(null, odd)).toBeNull();
    }
  });

  test('report too many tries', async () => {
    const { email } = await withAccount();
    for (let at = 0; at < 10; at += 1) await takeGuess(email, null, Date.now());
    await expect(authorize(null, { email, password })).rejects.toThrow('Throttled');
  });

  test('store only the user’s id, session version and device in a session', async () => {
    const { jwt } = authOptions(null).callbacks!;
    const token = { sub: 'somebody', version: 2, device: 'phone', name: 'Ada', email: 'ada@example.org', picture: 'x' };
    expect(await jwt!({ token, user: { id: 'x' }, account: null } as never)).toEqual({
      sub: 'somebody',
      version: 2,
      device: 'phone',
    });
    const account = { type: 'credentials', provider: 'credentials', providerAccountId: 'x' };
    expect(await jwt!({ token, user: { id: 'me', version: 3 }, account } as never)).toEqual({
      sub: 'me',
      version: 3,
      device: expect.stringMatching(/^[\w-]{16}$/),
    });
  });

  test('let only known identities in while sign-up is closed', async () => {
    const [known, unknown] = [randomUUID(), randomUUID()].map((id) => ({ provider: 'github', providerAccountId: id }));
    await userOfOAuth({ ...known!, name: null }, null);
    const signIn = (identity: unknown) =>
      authOptions(null).callbacks!.signIn!({ account: { type: 'oauth', ...Object(identity) } } as never);
    expect(await signIn(unknown)).toBe(true);
    env().SIGN_UP = 'closed';
    onTestFinished(() => void Object.assign(env(), { SIGN_UP: 'open' }));
    expect([await signIn(known), await signIn(unknown)]).toEqual([true, '/sign-in?error=SignUpClosed']);
  });

  test('offer no provider whose variables are not set', () => {
    expect(outsideProviders()).toEqual([]);
  });
});

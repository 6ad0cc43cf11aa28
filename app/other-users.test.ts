// Every action is called with well-formed input that names one user's things: by a visitor, and by another user.
// Neither gets any of that user's data, and none of that user's rows change.
// @module-tag slow

import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { exercises } from '#content/exercises/index.ts';
import { dayAt } from '#lib/day.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { formOf, newAccount, newPassword, password } from '#lib/node/server/account/account.fixture.ts';
import { ownCardId } from '#lib/node/server/cards/cards.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { allCases } from '#lib/node/server/practice/mocks.ts';
import { allActions } from './actions.fixture.ts';

const secret = 'zebra crossing';
const [owner, attemptId, interviewId, eventId, answerId, predictionId] = Array.from({ length: 6 }, () => randomUUID());
const today = dayAt(Date.now(), 'UTC');
const cardId = ownCardId('guid', 0);
const quiz = allLessons()
  .flatMap(({ quizzes }) => quizzes)
  .find(({ kind }) => kind === 'single');
const questionId = 'booking';
const spoken = 'I use one update that takes the seat only if it is still free, and check how many rows changed.';

const choices = 'lock=none&no-lock-first=database&conditional-update=if-free&unique-constraint=seat-only';
const attempt = { id: attemptId!, questionId, level: 'mid', choices };
const interview = { id: interviewId!, questionId, text: spoken };
const caseKey = allCases.find((one) => one.questionId === questionId)?.key;
const card = { viewerId: owner, guid: 'guid', front: 'Front', back: 'Back', tags: [], lesson: null, changedAt: null };
const credentials = { email: `${owner}@example.org`, current: password, password: newPassword };
const form = (fields: Record<string, string>): unknown[] => [null, formOf(fields)];

const inputs: Readonly<Record<string, readonly unknown[]>> = {
  'account savePassword': form(credentials),
  'account saveEmail': form(credentials),
  'account deleteAccount': form({ viewerId: owner!, current: password }),
  'reset-password askForLink': form(credentials),
  'reset-password resetPassword': form({ token: owner!, password: newPassword }),
  'sign-up createAccount': form(credentials),
  'outbox break': [{ level: 'open-seat', script: [] }],
  'outbox claim': [{ level: 'open-seat' }],
  'outbox repair': [{ level: 'fix-paused-holder', picks: [0] }],
  'outbox code-review': [{ exercise: exercises[0]?.id, line: 1, option: 0 }],
  'outbox code-pass': [{ exercise: exercises[0]?.id }],
  'outbox code-draft': [{ exercise: 'own', source: '// A lock' }],
  'outbox draft': [{ name: 'cron.spoken', rows: [{ writer: 'w', at: 2, value: null }] }],
  'outbox read': [{ slug: 'fencing' }],
  'outbox answer': [{ id: answerId, quizId: quiz?.id, given: [0] }],
  'outbox keep': [{ id: eventId, cardId: 'fencing-who-checks' }],
  'outbox prediction': [
    { id: predictionId, demo: 'crash-holder', question: 'after-crash', given: 'never', sureness: 2 },
  ],
  'plan savePlan': form({ none: 'on', minutes: '25', level: 'senior' }),
  'plan acceptOffer': form({ offer: '31' }),
  'plan startEvening': [],
  'plan startSitting': form({ minutes: '60', level: 'senior' }),
  'plan endPlan': form({ next: 'stop' }).slice(-1),
  'outbox first-try': [{ date: today.date, slug: 'seat-14a', text: 'A lock' }],
  'outbox step': [{ date: today.date, at: 0, outcome: 'done' }],
  'outbox template': [attempt],
  'practice postAttempt': [formOf(attempt)],
  'outbox ticks': [{ id: attemptId, questionId, ticked: [0] }],
  'practice saveAnswer': [{ ...interview, seconds: 1 }],
  'practice postAnswer': form(interview),
  'practice askInterviewer': [{ caseKey, inquiry: { text: 'What went wrong?' } }],
  'practice saveMockDesign': [{ id: interviewId, caseKey, inquiries: [], text: spoken, seconds: 1 }],
  'outbox move': [{ questionId, attemptId: interviewId, id: 'move', version: 0, move: { kind: 'next' } }],
  'outbox consent': [{ modelId: '0'.repeat(32), isAllowed: true }],
  'outbox miss': [{ kind: 'point', id: 'conditional-update', of: questionId }],
  'outbox note': [{ about: 'lesson:fencing', text: 'A note', seen: [''] }],
  'review saveCard': [card],
  'review deleteCard': [{ viewerId: owner, cardId }],
  'review deleteListed': [{ viewerId: owner, address: '/review/deck?of=own', count: 1 }],
  'review postAside': form({ viewer: owner!, card: `aside 1 ${cardId}` }),
  'review changeParameters': [{ to: 'standard' }],
};

const actions = new Map(allActions.map(({ file, name, run }) => [`${file.split('/')[0]} ${name}`, run]));

/** A redirect is an answer too. */
const call = (name: string, input: readonly unknown[]): Promise<unknown> =>
  actions.get(name)!(...input).catch((error) => error.digest ?? Promise.reject(error));

let site: Site;
beforeAll(async () => {
  site = await openSite();
  await newAccount(site, owner);
  const own = ['read', 'answer', 'keep', 'prediction'].map((name) => `outbox ${name}`);
  for (const [name, input] of [
    ...own.map((name) => [name, inputs[name]![0]] as const),
    ['outbox template', attempt],
    ['practice saveAnswer', { ...interview, text: `${spoken} ${secret}`, seconds: 1 }],
    ['review saveCard', { ...card, front: secret }],
    ['outbox code-draft', { exercise: 'own', source: secret }],
    ['outbox draft', { name: 'cron.spoken', rows: [{ writer: 'w', at: 1, value: JSON.stringify(secret) }] }],
    ['outbox note', { about: 'lesson:fencing', text: secret, seen: [''] }],
  ] as const) {
    expect(await call(name, [input]), name).toMatchObject({ kind: 'saved' });
  }
  await call('plan savePlan', inputs['plan savePlan']!);
  await call('plan startEvening', []);
  expect(await site.db.evening.count()).toBe(1);
});
afterAll(() => site.close());

async function rowsOfOwner(): Promise<readonly unknown[]> {
  const rows = Object.values(await site.everything()).flat() as { id?: string; userId?: string }[];
  return rows.filter(({ id, userId = id }) => userId === owner);
}

test('every action has an input here', () => {
  expect(Object.keys(inputs).sort()).toEqual([...actions.keys()].sort());
});

test.each(Object.keys(inputs))('%s keeps a visitor and another user away from the owner’s data', async (name) => {
  const before = await rowsOfOwner();
  const other = randomUUID();
  // The other user also tries with their own id as the viewer, which passes the first check.
  const asOther = inputs[name]!.map((one) => (one && 'viewerId' in Object(one) ? { ...one, viewerId: other } : one));
  site.cookies.clear();
  const answers = [await call(name, inputs[name]!)];
  await newAccount(site, other);
  answers.push(await call(name, inputs[name]!), await call(name, asOther));
  expect(JSON.stringify(answers)).not.toContain(secret);
  // An input that is refused for its form would prove nothing.
  expect(JSON.stringify(answers)).not.toMatch(/"bad-input","message":"(?!id: already used)/);
  expect(await rowsOfOwner()).toEqual(before);
});

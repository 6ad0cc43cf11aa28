// A click in the list of the deck. It is saved once, only from an up-to-date page, and only for the user of that page.

import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { listAddress } from '#lib/cards/deck/choice-address.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { ownCardId } from '#lib/node/server/cards/cards.ts';
import { importOwnCards } from '#lib/node/server/cards/imported.fixture.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { startSession } from '#lib/node/server/session/session.ts';
import { postAside } from './actions.ts';

const { id: card, question } = allCards()[0]!;

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());
beforeEach(() => site.cookies.clear());

function press(viewerId: string, pressed: string) {
  const form = new FormData();
  form.set('viewer', viewerId);
  form.set('card', pressed);
  return postAside(null, form);
}
async function signedIn(): Promise<string> {
  const user = await site.newUser();
  await startSession(user);
  return user;
}
const stateOf = (userId: string) => site.db.cardState.findFirst({ where: { userId, cardId: card } });

test('a click sets the card aside or takes it back, and names its question in the message', async () => {
  const user = await signedIn();
  const aside = await press(user, `aside 0 ${card}`);
  expect(aside.kind).toBe('saved');
  expect(aside.message).toContain(`Set aside: “${question.replaceAll('`', '')}”`);
  expect(await stateOf(user)).toMatchObject({ aside: true, version: 1 });
  expect((await press(user, `back 1 ${card}`)).message).toMatch(/^Restored: /);
  expect(await stateOf(user)).toMatchObject({ aside: false, version: 2 });
});

test('a click that is sent twice is saved once, with the same answer', async () => {
  const user = await signedIn();
  const first = await press(user, `aside 0 ${card}`);
  expect(await press(user, `aside 0 ${card}`)).toEqual(first);
  expect(await Promise.all([1, 2, 3].map(() => press(user, `aside 0 ${card}`)))).toEqual([first, first, first]);
  expect(await site.db.reviewLog.count({ where: { userId: user } })).toBe(1);
});

test('a click on an outdated page is refused with a message, and writes nothing', async () => {
  const user = await signedIn();
  await press(user, `aside 0 ${card}`);
  await press(user, `back 1 ${card}`);
  const before = await site.everything();
  expect(await press(user, `back 0 ${card}`)).toMatchObject({
    kind: 'stale',
    message: expect.stringMatching(/^Not saved/),
  });
  expect(await press(user, `aside 9 ${card}`)).toMatchObject({ kind: 'stale' });
  // The action does not repeat what another page did at that version, and claims nothing that is not true.
  expect(await press(user, `aside 0 ${card}`)).toMatchObject({ kind: 'stale' });
  expect(await site.everything()).toEqual(before);
});

test('a click on another user’s page writes nothing and makes no guest', async () => {
  const ada = await site.newUser();
  const before = await site.everything();
  expect(await press(ada, `aside 0 ${card}`)).toMatchObject({ kind: 'wrong-user' });
  expect(await press('visitor', 'aside 0 nowhere')).toMatchObject({ kind: 'wrong-user' });
  expect(await site.everything()).toEqual(before);
  await signedIn();
  const then = await site.everything();
  expect(await press(ada, `aside 0 ${card}`)).toMatchObject({ kind: 'wrong-user' });
  expect(await site.everything()).toEqual(then);
});

describe('a value that no button has', () => {
  test.each([
    '',
    'aside',
    `aside -1 ${card}`,
    `aside 0.5 ${card}`,
    `grade 0 ${card}`,
    'aside 0 nowhere',
    'aside 0 __proto__',
  ])('“%s” is refused, and nothing is written', async (pressed) => {
    const user = await signedIn();
    const before = await site.everything();
    const { kind, message } = await press(user, pressed);
    expect(kind).not.toBe('saved');
    expect(message).toMatch(/^Not saved/);
    expect(await site.everything()).toEqual(before);
  });
});

test('one click pauses or resumes the own cards of a list, and only for the user of the page', async () => {
  const ada = await site.newUser();
  const user = await signedIn();
  const cards = ['c++', 'c++', 'c'].map((tag, at) => ({ guid: `${at}`, tags: `["${tag}"]` }));
  for (const userId of [ada, user]) await importOwnCards(userId, cards, 0);
  const address = listAddress({ tag: 'c++' });
  const before = await site.everything();
  expect(await press(ada, `pause ${address}`)).toMatchObject({ kind: 'wrong-user' });
  for (const cards of ['/review/deck', '/review/deck?state=asleep', card, `own_${'x'.repeat(4000)}`]) {
    expect((await press(user, `pause ${cards}`)).message).toMatch(/^Not saved/);
  }
  expect((await press(user, 'pause own_nowhere')).message).toBe('No cards were left to pause.');
  expect(await site.everything()).toEqual(before);
  expect((await press(user, `pause ${address}`)).message).toMatch(/^Paused 2 cards/);
  expect((await press(user, `pause ${address}`)).message).toBe('No cards were left to pause.');
  expect(await site.db.cardState.count({ where: { userId: ada } })).toBe(0);
  expect((await press(user, `resume ${ownCardId('0', 0)}`)).message).toBe('Resumed 1 card.');
  expect((await press(user, `resume ${address}`)).message).toBe('Resumed 1 card.');
});

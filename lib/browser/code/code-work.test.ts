// Drafts and results in the browser: they outlast the page and the network, and stay with their user.
import { expect, test } from 'vitest';
import { openTab, server } from '../browser.fixture.ts';

const [ada, bob] = ['ada', 'bob'].map((id) => ({ id, guest: false }));
const [guest, visitor] = ['guest', 'visitor'].map((id) => ({ id, guest: true }));
const exercise = { id: 'sale', review: { lines: [3], options: [{ isRight: true }, { isRight: false }] } };

const name = 'code.draft.own';

const type = (tab, source) =>
  tab.saveDraftRows(name, [{ writer: 'w', at: 1, value: JSON.stringify({ source }) }], true);

function opened(tab) {
  tab.moveReleasedCode();
  return tab.readDraft(name)?.source ?? null;
}

test.each(['{', '7', '{"source":7,"at":1}', '[{"exercise":1}]'])(
  'damaged storage, %s, counts as empty',
  async (text) => {
    for (const name of ['draft.own', 'results']) localStorage.setItem(`fencepost.draft.code.${name}`, text);
    const tab = await openTab();
    expect([opened(tab), tab.resultsFor(null)]).toEqual([null, []]);
  },
);

test('a review and a pass show without a network, and the server’s first review wins', async () => {
  server.isUp = false;
  const tab = await openTab();
  expect([1, 0].map((option) => tab.saveReview(exercise, { line: 3, option }))).toEqual([false, true]);
  tab.savePass('sale');
  const later = await openTab();
  expect(later.resultsFor(null)).toEqual([{ exercise: 'sale', review: 'missed', isPassed: true }]);
  const exercises = [{ exercise: 'sale', review: 'right', isPassed: false }];
  expect(later.resultsFor({ exercises })).toMatchObject([{ review: 'right', isPassed: true }]);
  expect(later.outbox.waiting().map(({ kind }) => kind)).toEqual(['code-review', 'code-review', 'code-pass']);
});

test.each([
  ['an account to another', ada, bob, false],
  ['an account to a visitor', ada, visitor, false],
  ['a guest to an account', guest, ada, true],
  ['a guest who is lost to a visitor', guest, visitor, true],
  ['a visitor to a guest', visitor, guest, true],
])('when the user changes from %s, the work follows only its owner', async (_, former, next, isKept) => {
  localStorage.setItem('fencepost-user', JSON.stringify(former));
  server.isUp = false;
  const tab = await openTab();
  type(tab, 'mine');
  tab.savePass('sale');
  await tab.switchUser(next);
  const later = await openTab();
  expect([opened(later), later.resultsFor(null).length]).toEqual(isKept ? ['mine', 1] : [null, 0]);
});

test('an unsent draft is back when its account signs in again', async () => {
  const tab = await openTab();
  type(tab, 'mine');
  for (const user of [visitor, ada]) await (await openTab()).switchUser(user);
  expect(opened(await openTab())).toBe('mine');
});

test('code that an earlier release left in the browser is shown and sent once, also if its guest is lost', async () => {
  localStorage.setItem('fencepost-user', JSON.stringify(guest));
  localStorage.setItem('fencepost.draft.code.draft.own', JSON.stringify({ source: 'mine', at: 5 }));
  const tab = await openTab();
  expect([opened(tab), opened(tab)]).toEqual(['mine', 'mine']);
  await tab.switchUser(visitor);
  const rows = [{ at: 5, value: '{"source":"mine"}' }];
  expect(tab.outbox.waiting()).toMatchObject([{ owner: visitor.id, input: { name, rows } }]);
});

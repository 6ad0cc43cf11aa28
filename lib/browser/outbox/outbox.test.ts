// The outbox with a server that can fail and a fake clock: no operation is lost, sent under two ids, or sent out of
// order.
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import type { Operation } from '#lib/sync/operation.ts';
import { emptyStorage, server } from '../browser.fixture.ts';
import { answered, unsent } from './operation-store.ts';
import { idle, Outbox } from './outbox.ts';
import { post, type Send, type Sent } from './post.ts';

const grade = (id: string, cardId = id): Operation => ({
  id,
  cardId,
  seenVersion: 0,
  kind: 'grade',
  grade: 3,
});

/** `down`: the request never arrives. `lost`: it is written, but the answer is lost. `odd`: a proxy answers instead. */
type Fate = 'ok' | 'down' | 'lost' | 'odd';
type Server = {
  readonly send: Send;
  readonly batches: (readonly Sent[])[];
  readonly seconds: number[];
  written(): string[];
};

function serverOf(...fates: Fate[]): Server {
  const batches: (readonly Sent[])[] = [];
  const seconds: number[] = [];
  const send: Send = async (_, batch) => {
    seconds.push(Date.now() / 1_000);
    const fate = fates.shift() ?? 'ok';
    if (fate === 'odd') return [];
    if (fate !== 'down') batches.push(batch);
    if (fate !== 'ok') throw new TypeError('Failed to fetch');
    return batch.map(() => ({ kind: 'saved', version: 1, memory: null }));
  };
  return { send, batches, seconds, written: () => [...new Set(batches.flat().map(({ id }) => id))] };
}

const fenced = ({ batches }: Server): string[] => batches.flat().flatMap(({ id, waited }) => (waited ? [] : [id]));

const signIn = (id: string): void => localStorage.setItem('fencepost-user', JSON.stringify({ id, guest: false }));

test('operations wait for their owner while another user is signed in', async () => {
  const outbox = new Outbox(async () => 'wrong-user');
  outbox.push(grade('a'));
  await vi.runAllTimersAsync();
  expect(outbox.state).toEqual({ waiting: 1, trouble: 'wrong-user', isDurable: true });
  const server = serverOf();
  signIn('bob');
  await new Outbox(server.send).flush();
  expect(server.written()).toEqual([]);
  signIn('ada');
  await new Outbox(server.send).flush();
  expect(server.written()).toEqual(['a']);
});

test('a failure is reported, and retried with growing delays', async () => {
  const server = serverOf(...Array<Fate>(6).fill('down'));
  const outbox = new Outbox(server.send);
  outbox.push(grade('a'));
  await Promise.all([outbox.flush(), outbox.flush()]);
  expect(outbox.state).toEqual({ waiting: 1, trouble: 'offline', isDurable: true });
  await vi.runAllTimersAsync();
  expect(server.seconds).toEqual([0, 1, 3, 7, 15, 30, 45]);
  expect(outbox.state).toEqual(idle);
  expect(answered.load()).toMatchObject([{ id: 'a', answer: { version: 1 } }]);
});

test('only a first try from a current page is fenced, and not while its card is being merged', async () => {
  const server = serverOf('down');
  const outbox = new Outbox(server.send);
  outbox.push(grade('retried'));
  outbox.push(grade('behind a failure'));
  await vi.runAllTimersAsync();
  outbox.push(grade('from the copy', 'x'), { isFromCopy: true });
  outbox.push(grade('during the merge', 'x'));
  outbox.push(grade('another card'));
  await outbox.flush();
  outbox.push(grade('after the merge', 'x'));
  expect(server.written()).toHaveLength(6);
  expect(fenced(server)).toEqual(['another card', 'after the merge']);
  await outbox.flush();
});

test('the queues of an older release are sent first, in batches, and leave no key', async () => {
  const ids = Array.from({ length: 120 }, (_, at) => `old-${at}`);
  const junk = [null, 7, { reviewId: 7 }, { reviewId: 'k', kind: 'keep' }];
  const old = ids.map((reviewId) => ({ reviewId, kind: 'grade', cardId: reviewId, seenVersion: 0, grade: 3 }));
  const note = { about: 'lesson:fencing', text: 'Mine', seen: [''] };
  const step = { date: '2026-12-18', at: 0, outcome: 'done' };
  localStorage.setItem('fencepost-outbox-ada', JSON.stringify([...junk, ...old]));
  localStorage.setItem('fencepost-outbox-ada 1', 'not json');
  localStorage.setItem('fencepost.note.ada.lesson:fencing', JSON.stringify({ ...note, viewerId: 'ada' }));
  localStorage.setItem('fencepost-tonight', JSON.stringify({ evening: null, unsent: [step] }));
  const server = serverOf();
  new Outbox(server.send).push(grade('new'));
  await vi.runAllTimersAsync();
  await new Outbox(server.send).flush();
  expect(server.batches.flat().map(({ id, input }) => input ?? id)).toEqual([...ids, note, step, 'new']);
  expect(server.batches.map(({ length }) => length)).toEqual([50, 50, 23]);
  expect(fenced(server)).toEqual(['new']);
  expect(Object.keys(localStorage).filter((key) => /outbox|note/.test(key))).toEqual([]);
});

test('the unsent answers of a quiz round that an older release kept in its tab are sent once', async () => {
  const answers = [true, false].map((kept, at) => ({ id: `a${at}`, given: [5, at], sureness: 2, kept }));
  vi.stubGlobal('sessionStorage', localStorage);
  emptyStorage();
  sessionStorage.setItem('fencepost-round', JSON.stringify({ asked: 'one,history 5,three', answers }));
  const server = serverOf();
  for (const _ of [1, 2]) await new Outbox(server.send).flush();
  const sent = server.batches.flat().map(({ input }) => input);
  expect(sent).toEqual([{ id: 'a1', quizId: 'history', given: [5, 1], sureness: 2 }]);
});

test('without storage, operations last as long as the page, and the state says so', async () => {
  vi.stubGlobal('localStorage', undefined);
  const server = serverOf('down');
  const outbox = new Outbox(server.send);
  outbox.push(grade('a'));
  await outbox.flush();
  expect(outbox.state).toEqual({ waiting: 1, trouble: 'offline', isDurable: false });
  await vi.runAllTimersAsync();
  expect(server.written()).toEqual(['a']);
  answered.remove(answered.load());
});

type Tab = { readonly outbox: Outbox; readonly unanswered: Set<string>; isClosed: boolean };

function openTab({ send }: Server): Tab {
  const outbox = new Outbox((...sent) => (tab.isClosed ? new Promise(() => {}) : send(...sent)));
  const tab: Tab = { outbox, unanswered: new Set(), isClosed: false };
  outbox.subscribe((done) => done.map(({ id }) => tab.unanswered.delete(id)));
  void outbox.flush();
  return tab;
}

test('with any failures and reloads in two tabs, all is written in order, and each tab hears its answers', {
  tags: 'slow',
}, async () => {
  const fates = fc.array(fc.constantFrom<Fate>('ok', 'down', 'lost', 'odd'), { size: 'medium', maxLength: 20 });
  const steps = fc.array(fc.tuple(fc.nat(1), fc.constantFrom('push', 'push', 'wait', 'reload')), {
    size: 'medium',
    maxLength: 30,
  });
  const property = fc.property(fates, steps, async (plan, life) => {
    emptyStorage();
    const server = serverOf(...plan);
    const tabs = [openTab(server), openTab(server)];
    const pushed: string[] = [];
    for (const [at, step] of life) {
      const tab = tabs[at]!;
      const id = String(99 - pushed.length);
      if (step === 'wait') await vi.advanceTimersByTimeAsync(700);
      else if (step === 'reload') {
        tab.isClosed = true;
        tabs[at] = openTab(server);
      } else {
        pushed.push(id);
        tab.unanswered.add(id);
        tab.outbox.push(grade(id));
      }
    }
    await vi.runAllTimersAsync();
    expect(server.written()).toEqual(pushed);
    expect(tabs.flatMap(({ unanswered }) => [...unanswered])).toEqual([]);
    expect(unsent.load()).toEqual([]);
  });
  await fc.assert(property, { numRuns: 200 });
});

test.each([
  ['the site', '{"kind":"try-later"}'],
  ['a proxy', '<h1>Service Unavailable</h1>'],
])('work outlasts a 503 from %s, and is then sent without a new press', async (_, body) => {
  const working = fetch;
  vi.stubGlobal('fetch', async () => ({ status: 503, json: async () => JSON.parse(body) }));
  const outbox = new Outbox(post);
  outbox.push(grade('a'));
  outbox.push({ id: 'b', kind: 'note', input: { about: 'card:a', text: 'Mine', seen: [] } });
  await vi.advanceTimersByTimeAsync(600_000);
  expect(outbox.state).toEqual({ waiting: 2, trouble: 'offline', isDurable: true });
  vi.stubGlobal('fetch', working);
  await vi.advanceTimersByTimeAsync(15_000);
  expect(server.received.map(({ reviewId }) => reviewId)).toEqual(['a', 'b']);
  expect(outbox.state).toEqual(idle);
});

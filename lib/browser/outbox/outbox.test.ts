// The outbox with a server that can fail and a fake clock: no operation is lost, sent under two ids, or sent out of order.
import fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Operation } from '#lib/sync/operation.ts';
import { answeredOf, unsentOf } from './operation-store.ts';
import { idle, Outbox, type Send, type Sent } from './outbox.ts';

function emptyStorage(): void {
  const items: Record<string, string> = Object.create({
    getItem: (key: string) => items[key] ?? null,
    setItem: (key: string, value: string) => Object.assign(items, { [key]: value }),
    removeItem: (key: string) => delete items[key],
  });
  vi.stubGlobal('localStorage', items);
}

beforeEach(() => {
  vi.useFakeTimers({ now: 0 });
  vi.stubGlobal('window', globalThis);
  emptyStorage();
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const grade = (reviewId: string, cardId = reviewId): Operation => ({
  reviewId,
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
  const send: Send = async (batch) => {
    seconds.push(Date.now() / 1_000);
    const fate = fates.shift() ?? 'ok';
    if (fate === 'odd') return [];
    if (fate !== 'down') batches.push(batch);
    if (fate !== 'ok') throw new TypeError('Failed to fetch');
    return batch.map(() => ({ kind: 'saved', version: 1, memory: null }));
  };
  return { send, batches, seconds, written: () => [...new Set(batches.flat().map(({ reviewId }) => reviewId))] };
}

const fenced = ({ batches }: Server): string[] =>
  batches.flat().flatMap(({ reviewId, waited }) => (waited ? [] : [reviewId]));

test('operations wait for their owner while another user is signed in', async () => {
  const outbox = new Outbox('ada', async () => 'somebody-else');
  outbox.push(grade('a'), true);
  await vi.runAllTimersAsync();
  expect(outbox.state).toEqual({ waiting: 1, failing: false, foreign: true });
  const server = serverOf();
  await new Outbox('bob', server.send).flush();
  expect(server.written()).toEqual([]);
  await new Outbox('ada', server.send).flush();
  expect(server.written()).toEqual(['a']);
});

test('a failure is reported, and retried with growing delays', async () => {
  const server = serverOf(...Array<Fate>(6).fill('down'));
  const outbox = new Outbox('ada', server.send);
  outbox.push(grade('a'), true);
  await Promise.all([outbox.flush(), outbox.flush()]);
  expect(outbox.state).toEqual({ waiting: 1, failing: true, foreign: false });
  await vi.runAllTimersAsync();
  expect(server.seconds).toEqual([0, 1, 3, 7, 15, 30, 45]);
  expect(outbox.state).toEqual(idle);
  expect(answeredOf('ada').load()).toMatchObject([{ reviewId: 'a', answer: { version: 1 } }]);
});

test('only a first try from a current page is fenced, and not while its card is being merged', async () => {
  const server = serverOf('down');
  const outbox = new Outbox('ada', server.send);
  outbox.push(grade('retried'), true);
  outbox.push(grade('behind a failure'), true);
  await vi.runAllTimersAsync();
  outbox.push(grade('from the copy', 'x'), false);
  outbox.push(grade('during the merge', 'x'), true);
  outbox.push(grade('another card'), true);
  await outbox.flush();
  outbox.push(grade('after the merge', 'x'), true);
  expect(server.written()).toHaveLength(6);
  expect(fenced(server)).toEqual(['another card', 'after the merge']);
  await outbox.flush();
});

test('the outbox of an older release is merged first, in batches, and leaves no key', async () => {
  const ids = Array.from({ length: 120 }, (_, at) => `old-${at}`);
  const junk = [null, 7, { reviewId: 7 }, { reviewId: 'k', kind: 'keep' }, grade('x'.repeat(5_000))];
  localStorage.setItem('fencepost-outbox-ada', JSON.stringify([...junk, ...ids.map((id) => grade(id))]));
  localStorage.setItem('fencepost-outbox-ada 1', 'not json');
  const server = serverOf();
  new Outbox('ada', server.send).push(grade('new'), true);
  await vi.runAllTimersAsync();
  expect(server.written()).toEqual([...ids, 'new']);
  expect(server.batches.map(({ length }) => length)).toEqual([50, 50, 21]);
  expect(fenced(server)).toEqual(['new']);
  expect(Object.keys(localStorage).filter((key) => key.includes('outbox'))).toEqual([]);
});

test('without storage, operations last as long as the page', async () => {
  vi.stubGlobal('localStorage', undefined);
  unsentOf('eve').add([grade('a')]);
  const server = serverOf('down');
  new Outbox('eve', server.send).push(grade('b'), true);
  await vi.runAllTimersAsync();
  expect(server.written()).toEqual(['a', 'b']);
  expect(unsentOf('eve').load()).toEqual([]);
});

type Tab = { readonly outbox: Outbox; readonly unanswered: Set<string>; isClosed: boolean };

function openTab({ send }: Server): Tab {
  const outbox = new Outbox('ada', (batch) => (tab.isClosed ? new Promise(() => {}) : send(batch)));
  const tab: Tab = { outbox, unanswered: new Set(), isClosed: false };
  outbox.subscribe((answered) => answered.map(({ reviewId }) => tab.unanswered.delete(reviewId)));
  void outbox.flush();
  return tab;
}

test('with any failures and reloads in two tabs, all is written in order, and each tab hears its answers', async () => {
  const fates = fc.array(fc.constantFrom<Fate>('ok', 'down', 'lost', 'odd'), { size: 'medium', maxLength: 20 });
  const steps = fc.array(fc.tuple(fc.nat(1), fc.constantFrom('push', 'push', 'wait', 'reload')), {
    size: 'medium',
    maxLength: 30,
  });
  const property = fc.asyncProperty(fates, steps, async (plan, life) => {
    emptyStorage();
    const server = serverOf(...plan);
    const tabs = [openTab(server), openTab(server)];
    const pushed: string[] = [];
    for (const [at, step] of life) {
      const [tab, id] = [tabs[at]!, String(99 - pushed.length)];
      if (step === 'wait') await vi.advanceTimersByTimeAsync(700);
      else if (step === 'reload') [tab.isClosed, tabs[at]] = [true, openTab(server)];
      else {
        pushed.push(id);
        tab.unanswered.add(id);
        tab.outbox.push(grade(id), true);
      }
    }
    await vi.runAllTimersAsync();
    expect(server.written()).toEqual(pushed);
    expect(tabs.flatMap(({ unanswered }) => [...unanswered])).toEqual([]);
    expect(unsentOf('ada').load()).toEqual([]);
  });
  await fc.assert(property, { numRuns: 200 });
});

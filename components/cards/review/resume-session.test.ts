import { FSRS6_DEFAULT_WEIGHTS } from 'ts-fsrs/models/fsrs-6';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { undoKey } from '#lib/browser/storage/review-storage.ts';
import { begin, fresh, start as now, today } from '#lib/cards/review/session.fixture.ts';
import {
  cardsLeft,
  doneCounts,
  firstSteps,
  nextDateOf,
  shownCard,
  startSession,
} from '#lib/cards/review/session-state.ts';
import { graded, newMemory } from '#lib/cards/schedule/schedule.ts';
import { dayAt } from '#lib/day.ts';
import { resumeSession, type SessionStore } from './resume-session.ts';

let viewer = '';
let pages = 0;

beforeEach(() => {
  viewer = crypto.randomUUID();
  for (const area of ['localStorage', 'sessionStorage']) {
    const items = new Map<string, string>();
    vi.stubGlobal(area, {
      getItem: items.get.bind(items),
      setItem: items.set.bind(items),
      removeItem: items.delete.bind(items),
    });
  }
});
afterEach(() => void vi.unstubAllGlobals());

const open = (ids: readonly string[], madeAt = ++pages): SessionStore =>
  resumeSession(viewer, begin(...ids), madeAt, now);
const undoable = (store: SessionStore): string[] => store.state().undoable.map(({ id }) => id);
const forty = Array.from({ length: 40 }, (_, at) => `card-${at}`);

/** The id of the grade is that of its card. */
function grade(store: SessionStore): SessionStore {
  store.dispatch({ kind: 'reveal', typed: null });
  store.dispatch({ kind: 'grade', grade: 4, id: store.state().shown!, now });
  return store;
}

test('a page without those cards can undo the last 30 grades, but another learner cannot', () => {
  forty.reduce(grade, open(forty));
  const next = open([]);
  expect(undoable(next)).toEqual(forty.slice(10));
  next.dispatch({ kind: 'undo', id: 'undo', now });
  expect(shownCard(next.state())).toMatchObject({ id: 'card-39', memory: newMemory(now), version: 2 });
  viewer = 'another';
  expect(undoable(open([]))).toEqual([]);
});

test('yesterday’s grades cannot be undone', () => {
  grade(open(['a']));
  const start = begin('b');
  const tomorrow = { ...start, today: dayAt(start.today.end, start.today.zone) };
  const store = resumeSession(viewer, tomorrow, ++pages, tomorrow.today.start);
  expect(undoable(store)).toEqual([]);
  expect(undoable(grade(store))).toEqual(['b']);
});

test('after Back, an outdated page asks no graded card again and keeps its count and open answer', () => {
  forty.reduce(grade, open([...forty, 'last'], 0)).dispatch({ kind: 'reveal', typed: 7 });
  expect(doneCounts(open([...forty, 'last'], 0).state()).graded).toBe(40);
  expect(open([...forty, 'last']).state()).toMatchObject({ shown: 'last', revealed: true, typed: 7 });
});

test('after a reload, a round keeps its first grades, and neither a later round nor another one has them', () => {
  const firsts = (store) => firstSteps(store.state(), false).map(({ grade }) => grade);
  const store = open(['missed', ...forty]);
  store.dispatch({ kind: 'reveal', typed: null });
  store.dispatch({ kind: 'grade', grade: 1, id: 'miss', now });
  forty.reduce(grade, store);
  expect(firsts(resumeSession(viewer, begin('other'), ++pages, now, 'another round'))).toEqual([]);
  expect(firsts(grade(open(['missed'])))).toEqual([1, ...forty.map(() => 4)]);
  expect(firsts(open(['later']))).toEqual([]);
});

test('two tabs keep each other’s steps', () => {
  const one = open(['a', 'b']);
  const two = open(['c']);
  for (const tab of [one, two, one]) grade(tab);
  one.dispatch({ kind: 'undo', id: 'undo', now });
  expect(undoable(open([]))).toEqual(['a', 'c']);
});

test('an undo leaves the grade of another device standing, and says so', () => {
  const store = grade(open(['a', 'b']));
  store.dispatch({ kind: 'undo', id: 'undo', now });
  const saved = { kind: 'saved', cardId: 'a', memory: graded('a', newMemory(now), 4, now), now } as const;
  store.dispatch({ ...saved, id: 'a', version: 2 });
  expect(store.state()).toMatchObject({ shown: 'a', revealed: true });
  store.dispatch({ ...saved, id: 'undo', version: 3 });
  expect(store.state()).toMatchObject({ shown: 'b', notice: expect.stringContaining('That still counts') });
});

test('a grade uses the learner’s weights', () => {
  const weights = FSRS6_DEFAULT_WEIGHTS.with(3, 40);
  const { cards } = grade(resumeSession(viewer, { ...begin('a'), weights }, 0, now)).state();
  expect(cards[0]?.memory.stability).toBe(40);
});

test.each(['{', '7', '[null, 1, {"id":"x","before":{}}]'])('a damaged list is ignored: %s', (text) => {
  localStorage.setItem(undoKey(viewer), text);
  expect(undoable(grade(open(['a'])))).toEqual(['a']);
});

test('without storage, undo lasts as long as the page', () => {
  vi.stubGlobal('localStorage', undefined);
  expect(undoable(grade(open(['a'])))).toEqual(['a']);
});

function openStep(promised: readonly string[], left = promised): SessionStore {
  const planned = { date: today.date, cards: promised, since: now };
  return resumeSession(viewer, startSession(fresh(...left), now, today, {}, null, planned), ++pages, now);
}

test('in a plan, each card comes once, and a missed one returns tomorrow', () => {
  const store = openStep(['missed', 'known', 'last']);
  const dealt: [string, number][] = [];
  for (let id = store.state().shown; id && dealt.length < 9; id = store.state().shown) {
    dealt.push([id, cardsLeft(store.state(), now).length]);
    store.dispatch({ kind: 'reveal', typed: null });
    store.dispatch({ kind: 'grade', grade: id === 'missed' ? 1 : 3, id: `${dealt.length}`, now });
  }
  expect(dealt).toEqual([
    ['missed', 3],
    ['known', 2],
    ['last', 1],
  ]);
  expect(doneCounts(store.state())).toEqual({ graded: 3, aside: 0 });
  expect(nextDateOf(store.state(), null)).toBe('2026-01-02');
});

test('after a reload, a plan’s step keeps its count and its undo, but has none of an earlier step', () => {
  grade(openStep(['earlier']));
  const store = openStep(['a', 'b']);
  expect(undoable(store)).toEqual([]);
  grade(store);
  const reloaded = grade(openStep(['a', 'b'], ['b']));
  expect(undoable(reloaded)).toEqual(['a', 'b']);
  expect(doneCounts(reloaded.state()).graded).toBe(2);
});

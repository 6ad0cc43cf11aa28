'use client';
// The learner's own marks on a page (name, cards due, lessons read). Pages are rendered ahead of time and the same for
// all users, so the browser fetches these once for all components of the page.
import { useCallback, useSyncExternalStore } from 'react';
import type { Me } from '#lib/sync/me.ts';
import { followLevel } from './depth.ts';
import { noteServerTime } from './storage/server-time.ts';

type Entry = {
  value: Me | null;
  /** How many requests were sent, and the number of the one that `value` came from. */
  asked: number;
  answered: number;
  /** Something was saved while no component used this entry. */
  stale: boolean;
  readonly listeners: Set<() => void>;
};
const entries = new Map<string, Entry>();

/** On a network that hangs, the stored marks are shown after this time. */
const patienceMs = 2_000;
const timeoutMs = 30_000;

function show(entry: Entry, value: Me): void {
  entry.value = value;
  for (const listener of entry.listeners) listener();
}

async function showStored(entry: Entry, number: number): Promise<void> {
  // Only a service worker can deliver the script now.
  if (!navigator.serviceWorker?.controller) return;
  const stored = await import('./deck-now.ts').then(({ storedMe }) => storedMe(entry.value)).catch(() => null);
  if (stored && entry.answered < number) show(entry, stored);
}

async function fetchMe(address: string): Promise<Me | null> {
  const sentAt = Date.now();
  const response = await fetch(address, {
    headers: { Accept: 'application/json' },
    signal: AbortSignal.timeout(timeoutMs),
  });
  if (!response.ok) return null;
  const { now, ...value } = (await response.json()) as Me & { readonly now: number };
  noteServerTime(now, sentAt, Date.now());
  return value;
}

/** Whether the server answered. */
async function ask(address: string, entry: Entry): Promise<boolean> {
  entry.asked += 1;
  entry.stale = false;
  const number = entry.asked;
  const timer = setTimeout(showStored, patienceMs, entry, number);
  const value = await fetchMe(address).catch(() => null);
  clearTimeout(timer);
  if (!value) void showStored(entry, number);
  else if (number > entry.answered) {
    entry.answered = number;
    if (value.depth) followLevel(value.depth);
    show(entry, value);
  }
  return value !== null;
}

function entryOf(address: string): Entry {
  const entry = entries.get(address) ?? { value: null, asked: 0, answered: 0, stale: false, listeners: new Set() };
  entries.set(address, entry);
  return entry;
}

const onServer = () => null;

/**
 * The learner's marks, or null until they are fetched. With `lesson`, they include the answers given in that lesson.
 */
export function useMe(lesson?: string): Me | null {
  const address = lesson === undefined ? '/api/me' : `/api/me?lesson=${encodeURIComponent(lesson)}`;
  const subscribe = useCallback(
    (listener: () => void) => {
      const entry = entryOf(address);
      entry.listeners.add(listener);
      if (entry.asked === 0 || entry.stale) void ask(address, entry);
      return () => {
        entry.listeners.delete(listener);
      };
    },
    [address],
  );
  return useSyncExternalStore(subscribe, () => entryOf(address).value, onServer);
}

/** Fetches what the page shows now, and the rest when it is shown. Resolves to whether the server answered. */
export async function askAgain(): Promise<boolean> {
  const asked: Promise<boolean>[] = [];
  for (const [address, entry] of entries) {
    if (entry.listeners.size > 0) asked.push(ask(address, entry));
    else entry.stale = true;
  }
  return (await Promise.all(asked)).includes(true);
}

/** Shows a number of due cards that the page knows without asking. */
export function showDue(due: number): void {
  for (const entry of entries.values()) {
    // An answer that is still on its way is older than this.
    if (entry.value && entry.listeners.size > 0)
      show(Object.assign(entry, { answered: entry.asked }), { ...entry.value, due });
    else entry.stale = true;
  }
}

export const savedEvent = 'fencepost-saved';

let isRefreshDue = false;

/** To call after something was saved. Also renews the copy of the deck. Calls in the same moment count as one. */
export function refreshMe(): void {
  if (isRefreshDue) return;
  isRefreshDue = true;
  queueMicrotask(() => {
    isRefreshDue = false;
    void askAgain();
    globalThis.dispatchEvent?.(new Event(savedEvent));
  });
}

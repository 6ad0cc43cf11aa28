'use client';
// The evening that is under way in this browser. It is stored, so that every page and tab shows the bar at once. Each
// finished step goes into the outbox. The server's state replaces this one, since another device may be further.
import { useSyncExternalStore } from 'react';
import { makeMemo } from '#lib/memo.ts';
import {
  currentStep,
  followingMoves,
  maxFirstTry,
  type ShownEvening,
  type ShownStep,
  withEnded,
  withProgress,
} from '#lib/plan/shown.ts';
import { keepPage } from './offline/register.ts';
import { outbox } from './outbox/outbox.ts';
import { save } from './save.ts';
import { tonightKey } from './storage/evening-script.ts';
import { readLocal, readText, writeLocal } from './storage/local-store.ts';
import { serverTime } from './storage/server-time.ts';
import { makeSignal } from './storage/signal.ts';

const lastStepWaitMs = 3_000;

const changed = makeSignal();
/** React needs the same object for as long as nothing has changed. */
const parsed = makeMemo<ShownEvening | null>(1);

function underWay(): ShownEvening | null {
  return parsed(readText(tonightKey) ?? '', () => {
    const { evening } = (readLocal(tonightKey) ?? {}) as { evening?: ShownEvening };
    return evening && evening.ends > serverTime() ? evening : null;
  });
}

function set(evening: ShownEvening | null): void {
  // An older release kept unsent steps under this key, and the outbox has to take them first.
  outbox.waiting();
  writeLocal(tonightKey, evening && { evening });
  changed.emit();
}

function subscribe(listener: () => void): () => void {
  const unsubscribe = changed.subscribe(listener);
  window.addEventListener('storage', listener);
  return () => {
    unsubscribe();
    window.removeEventListener('storage', listener);
  };
}

/** Null if no evening is under way here, and until the page is hydrated. */
export const useEvening = (): ShownEvening | null => useSyncExternalStore(subscribe, underWay, () => null);

export const hasOpenSteps = (): boolean => underWay()?.steps.some(({ state }) => state === 'open') ?? false;

export const hasUnsentSteps = (): boolean => outbox.waiting().some(({ kind }) => kind === 'step');

export function enterEvening(evening: ShownEvening): void {
  set(evening);
  for (const { kind, id } of evening.steps) if (kind === 'lesson') keepPage(`/lessons/${id}`);
}

/** The evening stays open on the server and can be continued on any device. */
export const leaveEvening = (): void => set(null);

/** Ends the current step and returns the address of the next one. Null means that the evening is over. */
export async function endCurrentStep(outcome: 'done' | 'moved'): Promise<string | null> {
  const before = underWay();
  const at = before ? currentStep(before) : -1;
  if (!before || at < 0) return null;
  const evening = withEnded(before, at, outcome);
  const saved = save({ kind: 'step', input: { date: evening.date, at, outcome } }, lastStepWaitMs);
  set(evening);
  const next = evening.steps[currentStep(evening)];
  // The home page should know of the last step.
  if (!next) await saved;
  return next?.href ?? null;
}

/** Keeps the learner's first try at a chapter's question for the ending. Only tonight's chapter has one. */
export function saveFirstTry(slug: string, said: string): void {
  const evening = underWay();
  const text = said.trim().slice(0, maxFirstTry);
  if (text && evening?.steps.some(({ kind, id }) => kind === 'lesson' && id === slug))
    void save({ kind: 'first-try', input: { date: evening.date, slug, text } });
}

/** Shows in the bar how much of the current step is done. The server keeps its own count. */
export function showProgress(kind: ShownStep['kind'], done: number, id?: string): void {
  const now = underWay();
  const step = now?.steps[currentStep(now)];
  const isMeant = step?.kind === kind && (id === undefined || id === step.id);
  if (now && isMeant && done - step.done > 0.01) set(withProgress(now, done));
}

/** Takes over the server's state, unless this browser has steps that the server lacks. */
export function takeOver(sent: ShownEvening | null): void {
  const evening = sent && followingMoves(sent);
  const now = underWay();
  if (!now || hasUnsentSteps()) return;
  if (!evening) {
    set(null);
    return;
  }
  const at = currentStep(evening);
  const before = currentStep(now);
  const seen = at === before ? (now.steps[at]?.done ?? 0) : 0;
  set(at < 0 ? evening : withProgress(evening, seen));
}

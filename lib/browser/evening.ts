'use client';
// The evening that is under way in this browser. It is stored, so that every page and tab shows the bar at once. Each
// finished step goes into the outbox. The server's state replaces this one, since another device may be further.
import { useSyncExternalStore } from 'react';
import { listen, stopAll } from '#lib/listen.ts';
import { makeMemo } from '#lib/memo.ts';
import {
  currentStep,
  followingMoves,
  indexOfStep,
  isAt,
  maxFirstTry,
  type SeenStep,
  type ShownEvening,
  type ShownStep,
  seenAt,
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

/** The step that this tab's page shows. It stays when the evening moves on elsewhere. */
let pageStep: SeenStep | null = null;
let stepsEnded = 0;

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
  return stopAll(changed.subscribe(listener), listen(window, 'storage', listener));
}

/** Null if no evening is under way here, and until the page is hydrated. */
export const useEvening = (): ShownEvening | null => useSyncExternalStore(subscribe, underWay, () => null);

export const usePageStep = (): SeenStep | null =>
  useSyncExternalStore(
    subscribe,
    () => pageStep,
    () => null,
  );

/** Whether this page is that step of the evening under way. */
export function useIsStep(kind: ShownStep['kind'], id = ''): boolean {
  const evening = useEvening();
  const step = usePageStep();
  return evening !== null && step?.kind === kind && step.id === id;
}

function seenNow(): SeenStep | null {
  const evening = underWay();
  return evening && seenAt(evening, currentStep(evening));
}

/**
 * To call when the page or the evening has changed. A review keeps the cards that it opened with, so it takes another
 * step only if it `hasJustOpened`.
 */
export function notePage(path: string, hasJustOpened = false): void {
  const current = seenNow();
  const kept = pageStep && isAt(path, pageStep) ? pageStep : null;
  const keepsCards = kept?.kind === 'cards' && !hasJustOpened;
  pageStep = current && isAt(path, current) && !keepsCards ? current : kept;
  changed.emit();
}

export const hasOpenSteps = (): boolean => underWay()?.steps.some(({ state }) => state === 'open') ?? false;

export const hasUnsentSteps = (): boolean => outbox.waiting().some(({ kind }) => kind === 'step');

export function enterEvening(evening: ShownEvening): void {
  set(evening);
  for (const { kind, id } of evening.steps) if (kind === 'lesson') keepPage(`/lessons/${id}`);
}

/** The evening stays open on the server and can be continued on any device. */
export const leaveEvening = (): void => set(null);

/** Ends the page's step, or else the current one. Returns where to go on, or null for the home page. */
export async function endCurrentStep(outcome: 'done' | 'moved'): Promise<string | null> {
  const step = pageStep ?? seenNow();
  if (!step) return null;
  const { date, at, task, id, passages } = step;
  const before = underWay();
  const index = before ? indexOfStep(before, step) : -1;
  // Without a task, the old index of a step that has left the plan would end another.
  const saved = (task || index >= 0) && save({ kind: 'step', input: { date, at, task, outcome } }, lastStepWaitMs);
  stepsEnded += 1;
  set(before && withEnded(before, index, outcome));
  if (passages && outcome === 'done')
    await import('./drafts/place.ts').then(
      ({ forgetPlace }) => forgetPlace(id, passages),
      () => null,
    );
  const next = seenNow();
  // The home page should know of the last step.
  if (!next) await saved;
  return next?.href ?? null;
}

/** Keeps the learner's first try at a chapter's question for the ending. Only tonight's chapter has one. */
export function saveFirstTry(slug: string, said: string): void {
  const evening = underWay();
  const text = said.trim().slice(0, maxFirstTry);
  const isChapter = ({ kind, id }: ShownStep): boolean => kind === 'lesson' && id === slug;
  const date = pageStep && isChapter(pageStep) ? pageStep.date : evening?.steps.some(isChapter) && evening.date;
  if (text && date) void save({ kind: 'first-try', input: { date, slug, text } });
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
  if (!underWay() || hasUnsentSteps()) return;
  if (!sent) {
    set(null);
    return;
  }
  const evening = followingMoves(sent);
  const seen = seenNow();
  set(seen && indexOfStep(evening, seen) === currentStep(evening) ? withProgress(evening, seen.done) : evening);
}

/** Resolves to whether it has taken the server's state. */
export async function fetchEvening(): Promise<boolean> {
  if (hasUnsentSteps()) await outbox.flush();
  if (hasUnsentSteps()) return false;
  const endedBefore = stepsEnded;
  try {
    const response = await fetch('/api/tonight');
    const sent = (await response.json()) as ShownEvening | null;
    // A slow reply would open a step again that has ended since.
    if (!response.ok || stepsEnded !== endedBefore) return false;
    takeOver(sent);
    return true;
  } catch {
    // Offline, this browser's state stays.
    return false;
  }
}

'use client';
// The evening that is under way in this browser. It is kept in the browser's storage, so that every page shows the bar at once. Each
// finished step is sent until the server has it. The server's state replaces this one, since another device may be further.
import { useSyncExternalStore } from 'react';
import { currentStep, type ShownEvening, type ShownStep, withEnded, withProgress } from '#lib/plan/shown.ts';
import { refreshMe } from './me.ts';
import { keepPage } from './offline/register.ts';
import { TONIGHT_KEY } from './storage/evening-script.ts';
import { serverTime } from './storage/server-time.ts';

export type EndedStep = { readonly date: string; readonly at: number; readonly outcome: 'done' | 'moved' };
export type EndStep = (ended: EndedStep) => Promise<{ readonly kind: string }>;

type Session = { readonly evening: ShownEvening; readonly unsent: readonly EndedStep[] };
/** An evening that `isPast` is no longer shown. It is kept for its unsent steps. */
type LiveSession = Session & { readonly failing: boolean; readonly isPast?: boolean };

const RETRY_MS = 5_000;
const LAST_STEP_WAIT_MS = 3_000;

let session: LiveSession | null = null;
let isRead = false;
let send: EndStep | null = null;
let sending: Promise<void> | null = null;
let timer: ReturnType<typeof setTimeout> | undefined;
const listeners = new Set<() => void>();

function readStorage(): LiveSession | null {
  try {
    const session = JSON.parse(localStorage.getItem(TONIGHT_KEY) ?? 'null') as Session | null;
    return session && { ...session, failing: false, isPast: session.evening.ends <= serverTime() };
  } catch {
    return null;
  }
}

function set(next: LiveSession | null): void {
  session = next;
  isRead = true;
  try {
    if (next) localStorage.setItem(TONIGHT_KEY, JSON.stringify({ evening: next.evening, unsent: next.unsent }));
    else localStorage.removeItem(TONIGHT_KEY);
  } catch {
    // Storage may be full or forbidden. Then the session lasts as long as the page.
  }
  for (const listener of listeners) listener();
}

function current(): LiveSession | null {
  if (!isRead) {
    session = readStorage();
    isRead = true;
  }
  return session;
}

const underWay = (): LiveSession | null => (current()?.isPast ? null : session);

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Null if no evening is under way here, and until the page is hydrated. */
export function useSession(): LiveSession | null {
  return useSyncExternalStore(subscribe, underWay, () => null);
}

export function useHasUnsentSteps(): boolean {
  return useSyncExternalStore(
    subscribe,
    () => Boolean(current()?.unsent.length),
    () => false,
  );
}

export function enterSession(evening: ShownEvening): void {
  set({ evening, unsent: current()?.unsent ?? [], failing: false });
  for (const { kind, id } of evening.steps) if (kind === 'lesson') keepPage(`/lessons/${id}`);
}

/** For signing out: unsent steps must not count for the next user of this browser. */
export function forgetSession(): void {
  set(null);
}

/** The evening stays open on the server and can be continued on any device. Unsent steps are kept until they are sent. */
export function leaveSession(): void {
  if (!current()) return;
  void flush().then(() => {
    if (session?.unsent.length === 0) set(null);
  });
}

export function sendStepsBy(endStep: EndStep): void {
  send = endStep;
  if (current()?.unsent.length) void flush();
}

async function sendAll(): Promise<void> {
  clearTimeout(timer);
  while (send && session?.unsent[0]) {
    const [first] = session.unsent;
    try {
      await send(first!);
      if (session) set({ ...session, unsent: session.unsent.slice(1), failing: false });
      refreshMe();
    } catch {
      if (session) set({ ...session, failing: true });
      timer = setTimeout(flush, RETRY_MS);
      break;
    }
  }
  // No await between the last check and this line, so a step that ends later starts a new loop.
  sending = null;
}

/** Resolves when everything is sent, or when the server did not answer. */
async function flush(): Promise<void> {
  if (!send || !session?.unsent.length) return;
  sending ??= sendAll();
  await sending;
}

/** Ends the current step and returns the address of the next one. Null means that the evening is over. */
export async function endCurrentStep(outcome: 'done' | 'moved'): Promise<string | null> {
  const now = underWay();
  if (!now) return null;
  const at = currentStep(now.evening);
  if (at < 0) return null;
  const evening = withEnded(now.evening, at, outcome);
  set({ ...now, evening, unsent: [...now.unsent, { date: evening.date, at, outcome }] });
  const sent = flush();
  const next = evening.steps[currentStep(evening)];
  if (next) return next.href;
  // The home page should know of the last step, but a hanging network must not hold the learner here.
  await Promise.race([sent, new Promise((resolve) => setTimeout(resolve, LAST_STEP_WAIT_MS))]);
  return null;
}

/** Shows in the bar how much of the current step is done. The server keeps its own count. */
export function showProgress(kind: ShownStep['kind'], done: number): void {
  const now = underWay();
  const step = now?.evening.steps[currentStep(now.evening)];
  if (now && step?.kind === kind && Math.abs(step.done - done) > 0.01)
    set({ ...now, evening: withProgress(now.evening, done) });
}

/** Takes over the server's state, unless this page has steps that the server lacks. */
export function takeOver(evening: ShownEvening | null): void {
  const now = underWay();
  if (!now || now.unsent.length > 0) return;
  if (!evening) {
    set(null);
    return;
  }
  const [at, before] = [currentStep(evening), currentStep(now.evening)];
  const seen = at === before ? (now.evening.steps[at]?.done ?? 0) : 0;
  set({ ...now, evening: at < 0 ? evening : withProgress(evening, Math.max(seen, evening.steps[at]?.done ?? 0)) });
}

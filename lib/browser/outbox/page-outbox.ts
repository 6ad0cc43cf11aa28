// The outbox that all components of a page share, and its way to the server.
import { type Answer, visitorId } from '#lib/sync/operation.ts';
import { Outbox, type Send, type Sent } from './outbox.ts';

const TIMEOUT_MS = 10_000;

async function post(viewerId: string, operations: readonly Sent[]): ReturnType<Send> {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const body = JSON.stringify({ viewerId, operations });
  const request = (): Promise<Response> =>
    fetch('/api/reviews', { method: 'POST', headers: { 'Content-Type': 'application/json' }, body, signal });
  // Tabs take turns, or each tab of a visitor would become a guest of its own.
  const response = await (viewerId === visitorId && navigator.locks
    ? navigator.locks.request('fencepost-outbox', { signal }, request)
    : request());
  const { kind, answers = [] } = (await response.json()) as { kind: string; answers?: readonly Answer[] };
  return kind === 'somebody-else' ? kind : answers;
}

const outboxes = new Map<string, Outbox>();

export function outboxOf(viewerId: string): Outbox {
  const outbox = outboxes.get(viewerId) ?? new Outbox(viewerId, (batch) => post(viewerId, batch));
  // The server renders pages for all learners, and must not collect their outboxes.
  if (typeof window !== 'undefined') outboxes.set(viewerId, outbox);
  return outbox;
}

// A browser for tests: one storage, a fake clock, and a server that can fail. Each tab has modules of its own.
import { afterEach, beforeEach, vi } from 'vitest';

export function emptyStorage(): void {
  const items: Record<string, string> = Object.create({
    getItem: (key: string) => items[key] ?? null,
    setItem: (key: string, value: string) => Object.assign(items, { [key]: value }),
    removeItem: (key: string) => delete items[key],
  });
  vi.stubGlobal('localStorage', items);
  localStorage.setItem('fencepost-user', JSON.stringify({ id: 'ada', guest: false }));
}

/** `received` holds every operation that arrived, in order. */
export const server = { isUp: true, received: [], answer: (_) => ({ kind: 'saved' }) };

beforeEach(() => {
  vi.useFakeTimers({ now: 0 });
  vi.stubGlobal('window', globalThis);
  vi.stubGlobal('location', { pathname: '/', reload: vi.fn(), replace: vi.fn() });
  vi.stubGlobal('document', { body: {}, cookie: '' });
  emptyStorage();
  sessionStorage.clear();
  Object.assign(server, { isUp: true, received: [], answer: () => ({ kind: 'saved' }) });
  vi.stubGlobal('fetch', async (_, { body }) => {
    if (!server.isUp) throw new TypeError('Failed to fetch');
    const { operations } = JSON.parse(body);
    server.received.push(...operations);
    const text = JSON.stringify({ kind: 'answered', answers: operations.map(server.answer) });
    return { status: 200, json: async () => JSON.parse(text) };
  });
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

export async function openTab() {
  vi.resetModules();
  return {
    ...(await import('./outbox/outbox.ts')),
    ...(await import('./drafts/released-code.ts')),
    ...(await import('./code/results.ts')),
    ...(await import('./drafts/field.ts')),
    ...(await import('./drafts/store.ts')),
    ...(await import('./evening.ts')),
    ...(await import('./hand-over.ts')),
    ...(await import('./interview.ts')),
    ...(await import('./notes.ts')),
    ...(await import('./storage/tab-reset.ts')),
    ...(await import('./switch-user.ts')),
  };
}

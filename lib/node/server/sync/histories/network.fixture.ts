// The network and the clock of one history. The real route handlers answer one request at a time, and timers run only
// when the history lets time pass, so a history plays the same way each time.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { vi } from 'vitest';
import { jar } from '../../request/next-headers.fixture.ts';
import { thisRequest, withRequest } from '../../request/this-request.ts';
import { answerAuth } from './auth.fixture.ts';

/**
 * A `late` request arrives after the browser has given up on it. A `repeated` one arrives now, and later again.
 * A `slow reply` says what was true some actions ago.
 */
export const mishaps = ['lost request', 'lost reply', 'late', 'repeated', 'slow reply'] as const;
export type Mishap = (typeof mishaps)[number];

type Cookies = Map<string, string>;
/** `mishaps` has the fate of the next requests. Null is a request that works. */
export type Connection = { cookies: Cookies; isOnline: boolean; mishaps: (Mishap | null)[] };

/** A page on localhost would get no code for a phone on a machine without a network. */
const headers = { origin: 'https://fencepost.example' };
const handlers = {};

export async function route(address: string, { method = 'GET', body }: RequestInit = {}): Promise<Response> {
  const url = new URL(address, headers.origin);
  Object.assign(thisRequest(), { isReadOnly: method === 'GET' });
  if (url.pathname.startsWith('/api/auth/')) return answerAuth(url.pathname.split('/').slice(3), body);
  handlers[url.pathname] ??= await import(`../../../../../app${url.pathname}/route.ts`);
  const response = await handlers[url.pathname][method](new Request(url, { method, headers, body }));
  return new Response(await response.text(), response);
}

let requestCount = 0;

/** Each request has its own address, since the histories together would pass the limit on new guests. */
async function serve<Reply>(cookies: Cookies, handle: () => Promise<Reply>) {
  vi.setSystemTime(Date.now() + 1);
  jar.clear();
  for (const cookie of cookies) jar.set(...cookie);
  const reply = await withRequest({ address: `address ${++requestCount}` }, handle);
  return { reply, setCookies: [...jar].filter(([name, value]) => cookies.get(name) !== value) };
}

export class Network {
  /** The mishaps that have hit a request. */
  readonly happened = new Set<Mishap>();
  readonly #due: (() => unknown)[] = [];
  readonly #delayed: (() => unknown)[] = [];
  readonly #timers = new Set<{ at: number; run: () => void }>();

  /** A tab that is closed meanwhile gets neither the reply nor its cookies. */
  send<Reply>(from: Connection, closed: AbortSignal, handle: () => Promise<Reply>): Promise<Reply> {
    const cookies = new Map(from.cookies);
    const mishap = from.isOnline ? from.mishaps.shift() : 'lost request';
    if (mishap && from.isOnline) this.happened.add(mishap);
    return new Promise((resolve, reject) => {
      const fail = () => closed.aborted || reject(new TypeError('Failed to fetch'));
      this.#due.push(async () => {
        if (mishap === 'late' || mishap === 'repeated') this.#delayed.push(() => serve(cookies, handle));
        if (mishap === 'late' || mishap === 'lost request') return fail();
        const { reply, setCookies } = await serve(cookies, handle);
        if (mishap === 'lost reply') return fail();
        (mishap === 'slow reply' ? this.#delayed : this.#due).push(() => {
          if (closed.aborted) return;
          for (const cookie of setCookies) from.cookies.set(...cookie);
          resolve(reply);
        });
      });
    });
  }

  /** The newest comes first, which is the worst order. */
  deliverDelayed(): void {
    this.#due.push(...this.#delayed.splice(0).reverse());
  }

  setTimeout(run: () => void, delayMs = 0) {
    const timer = { at: Date.now() + delayMs, run };
    this.#timers.add(timer);
    return timer;
  }

  readonly clearTimeout = (timer) => this.#timers.delete(timer);

  /** Lets the time pass, and returns when the devices have nothing more to do in it. */
  async run(durationMs = 0): Promise<void> {
    const end = Date.now() + durationMs;
    for (let turn = 0; turn < 5_000; turn++) {
      await nextTurn();
      const [timer] = [...this.#timers].sort((one, other) => one.at - other.at);
      if (timer?.at <= Date.now() && this.#timers.delete(timer)) timer.run();
      else if (this.#due.length > 0) await this.#due.shift()();
      else if (Date.now() < end) vi.setSystemTime(Math.min(end, timer?.at ?? end));
      else return;
    }
    throw new Error('The devices never come to rest.');
  }
}

/** What the server tells this device now. */
export async function readJson({ cookies }: Connection, address: string) {
  return (await serve(cookies, () => route(address))).reply.json();
}

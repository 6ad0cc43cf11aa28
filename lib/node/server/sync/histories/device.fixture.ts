// A browser with its own storage and cookies. The page is bundled once and run anew for each tab, with that tab's
// globals as arguments, so no two tabs share a module.
import { setMaxListeners } from 'node:events';
import path from 'node:path';
import { compileFunction } from 'node:vm';
import { buildSync } from 'esbuild';
import { type Connection, type Network, route } from './network.fixture.ts';

const [bundle] = buildSync({
  entryPoints: [path.join(import.meta.dirname, 'page.fixture.ts')],
  bundle: true,
  write: false,
  logLevel: 'error',
  format: 'cjs',
  external: ['next/*'],
  define: { 'process.env.NODE_ENV': '"production"' },
}).outputFiles;
let runPage: ReturnType<typeof compileFunction>;

const pathname = '/lessons';
const router = { refresh() {} };
const next = { usePathname: () => pathname, useRouter: () => router };

function newStorage(): Storage {
  const items = Object.create({
    getItem: (key: string) => items[key] ?? null,
    setItem: (key: string, value: string) => Object.assign(items, { [key]: value }),
    removeItem: (key: string) => delete items[key],
  });
  return items;
}

class Tab {
  page: typeof import('./page.fixture.ts');
  /** Like a page that Back can return to, it hears of no change and runs no timer. */
  isAsleep = false;
  readonly #device: Device;
  readonly #network: Network;
  readonly #sessionStorage = newStorage();
  readonly #overdue: (() => void)[] = [];
  #life = new AbortController();
  #window: EventTarget;

  constructor(device: Device, network: Network) {
    this.#device = device;
    this.#network = network;
    this.reload();
  }

  ask<Reply>(handle: () => Promise<Reply>): Promise<Reply> {
    return this.#network.send(this.#device, this.#life.signal, handle);
  }

  fire(type: string, fields = {}): void {
    if (!this.isAsleep) this.#window.dispatchEvent(Object.assign(new Event(type), fields));
  }

  wake(): void {
    if (!this.isAsleep) return;
    this.isAsleep = false;
    this.fire('pageshow', { persisted: true });
    for (const run of this.#overdue.splice(0)) run();
  }

  /** The device's storage, which tells the other tabs of each change. */
  #localStorage(): Storage {
    const { localStorage, tabs } = this.#device;
    const telling =
      (write) =>
      (key, ...value) => {
        const before = localStorage.getItem(key);
        write(key, ...value);
        if (localStorage.getItem(key) === before) return;
        for (const tab of tabs) if (tab !== this) this.#network.setTimeout(() => tab.fire('storage', { key }));
      };
    const writers = { setItem: telling(localStorage.setItem), removeItem: telling(localStorage.removeItem) };
    return new Proxy(localStorage, { get: (target, name) => writers[name] ?? target[name] });
  }

  reload(): void {
    this.#life.abort();
    this.#life = new AbortController();
    const { signal } = this.#life;
    const document = Object.assign(new EventTarget(), { body: {}, cookie: '', documentElement: { dataset: {} } });
    const setTimeout = (run, delayMs, ...values) => {
      const call = () => signal.aborted || run(...values);
      return this.#network.setTimeout(() => (this.isAsleep ? this.#overdue.push(call) : call()), delayMs);
    };
    const loadAgain = () => setTimeout(() => this.reload(), 0);
    const globals = {
      localStorage: this.#localStorage(),
      sessionStorage: this.#sessionStorage,
      document,
      location: { pathname, reload: loadAgain, replace: loadAgain },
      navigator: {},
      HTMLIFrameElement: class {},
      fetch: (address, options) => this.#network.send(this.#device, signal, () => route(address, options)),
      setTimeout,
      setImmediate: setTimeout,
      clearTimeout: this.#network.clearTimeout,
    };
    this.#window = Object.assign(new EventTarget(), globals);
    setMaxListeners(0, this.#window, document);
    const scope = { ...globals, window: this.#window, globalThis: this.#window, module: {}, require: () => next };
    runPage ??= compileFunction(bundle.text, Object.keys(scope));
    runPage(...Object.values(scope));
    this.page = scope.module.exports;
  }
}

export class Device implements Connection {
  cookies = new Map<string, string>();
  isOnline = true;
  mishaps: Connection['mishaps'] = [];
  readonly localStorage = newStorage();
  /** The first is in front. */
  readonly tabs: Tab[] = [];

  constructor(network: Network, tabCount = 1) {
    while (this.tabs.length < tabCount) this.tabs.push(new Tab(this, network));
  }

  get page(): Tab['page'] {
    return this.tabs[0].page;
  }

  /** Runs a server action, or the server's part of a page. */
  ask<Reply>(handle: () => Promise<Reply>): Promise<Reply> {
    return this.tabs[0].ask(handle);
  }

  fire(event: 'focus' | 'online' | 'pointermove'): void {
    this.tabs[0].fire(event);
  }

  reload(): void {
    this.tabs[0].reload();
  }

  changeTab({ sleeps }: { sleeps: boolean }): void {
    this.tabs[0].isAsleep = sleeps;
    this.tabs.reverse()[0].wake();
  }
}

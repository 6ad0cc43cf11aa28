// A browser with its own storage and cookies, and one tab. The page is bundled once and run anew for each tab, with
// that tab's globals as arguments, so no two tabs share a module.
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

const location = { pathname: '/lessons' };
const router = { refresh() {} };
const next = { usePathname: () => location.pathname, useRouter: () => router };

function newStorage(): Storage {
  const items = Object.create({
    getItem: (key: string) => items[key] ?? null,
    setItem: (key: string, value: string) => Object.assign(items, { [key]: value }),
    removeItem: (key: string) => delete items[key],
  });
  return items;
}

export class Device implements Connection {
  cookies = new Map<string, string>();
  isOnline = true;
  mishaps: Connection['mishaps'] = [];
  page: typeof import('./page.fixture.ts');
  readonly #network: Network;
  readonly #storage = { localStorage: newStorage(), sessionStorage: newStorage() };
  #tab = new AbortController();
  #window: EventTarget;

  constructor(network: Network) {
    this.#network = network;
    this.reload();
  }

  /** Runs a server action, or the server's part of a page. */
  ask<Reply>(handle: () => Promise<Reply>): Promise<Reply> {
    return this.#network.send(this, this.#tab.signal, handle);
  }

  fire(event: 'focus' | 'online'): void {
    this.#window.dispatchEvent(new Event(event));
  }

  reload(): void {
    this.#tab.abort();
    this.#tab = new AbortController();
    const { signal } = this.#tab;
    const document = Object.assign(new EventTarget(), { visibilityState: 'visible', documentElement: { dataset: {} } });
    const setTimeout = (run, delayMs, ...values) =>
      this.#network.setTimeout(() => signal.aborted || run(...values), delayMs);
    const globals = {
      ...this.#storage,
      document,
      location,
      navigator: {},
      HTMLIFrameElement: class {},
      fetch: (address, options) => this.#network.send(this, signal, () => route(address, options)),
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

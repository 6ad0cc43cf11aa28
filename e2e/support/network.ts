// A network that a test can cut: a proxy on loopback in front of the site. Playwright's `setOffline` cannot make a
// network hang.
import { once } from 'node:events';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import type { Page } from '@playwright/test';
import { test as base } from './pace.ts';
import { saveData } from './scripts.ts';
import { address as site } from './settings.ts';

type Fault = 'dead' | 'hanging' | 'bad-gateway';
type Change = (body: string, path: string) => string | Promise<string>;

export type Network = {
  readonly address: string;
  cut(fault?: Fault): void;
  restore(): void;
  /** From now on, every answer goes through `change`, which may also hold it back. */
  intercept(change: Change): void;
  close(): void;
};

async function forward(request: http.IncomingMessage, response: http.ServerResponse, change: Change): Promise<void> {
  const { method, url: path = '/' } = request;
  // The answer has to be whole and uncompressed to be changed.
  const { 'if-none-match': _tag, 'accept-encoding': _encoding, ...headers } = request.headers;
  const sent = request.pipe(http.request(site, { method, path, headers, agent: false }));
  const [answer] = (await once(sent, 'response')) as [http.IncomingMessage];
  const body = await change((await buffer(answer)).toString('latin1'), path);
  const { 'content-length': _length, ...answerHeaders } = answer.headers;
  response.writeHead(answer.statusCode ?? 502, answerHeaders).end(body, 'latin1');
}

export async function openNetwork(): Promise<Network> {
  let fault: Fault | null = null;
  let change: Change = (body) => body;
  const proxy = http.createServer((request, response) => {
    if (fault === null) forward(request, response, change).catch(() => response.destroy());
    else if (fault === 'dead') response.destroy();
    else if (fault === 'bad-gateway') response.writeHead(502).end('Bad gateway');
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  function switchTo(next: Fault | null): void {
    fault = next;
    proxy.closeAllConnections();
  }
  return {
    address: `http://localhost:${(proxy.address() as AddressInfo).port}`,
    cut: (how = 'dead') => switchTo(how),
    restore: () => switchTo(null),
    intercept(next) {
      change = next;
    },
    close: () => proxy.close().closeAllConnections(),
  };
}

/** A test whose pages have a service worker and reach the site through `network`. */
export const test = base.extend<{ network: Network }>({
  serviceWorkers: 'allow',
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern
  network: async ({}, use) => {
    const network = await openNetwork();
    await use(network);
    network.close();
  },
  baseURL: ({ network }, use) => use(network.address),
  context: async ({ context }, use) => {
    await saveData(context);
    await use(context);
  },
});

/**
 * Installs the service worker without waiting for an idle page. Then empties the browser's own cache, which could hide
 * what the worker lacks.
 */
export async function readyOffline(page: Page): Promise<void> {
  await page.evaluate(() => navigator.serviceWorker.register('/sw.js'));
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
}

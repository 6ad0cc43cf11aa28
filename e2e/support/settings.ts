// Where the site of the browser tests runs, and how Chromium starts.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { freePort } from './free-port.ts';

const root = path.resolve(import.meta.dirname, '../..');
// Playwright's workers inherit the port that its main process takes here.
process.env.E2E_PORT ||= String(await freePort());
export const port = Number(process.env.E2E_PORT);
export const address = `http://localhost:${port}`;
// Kept in memory if the system has a folder for that: on a disk, saving a review has to wait for the disk.
const memory = '/dev/shm';
export const data = existsSync(memory)
  ? path.join(memory, `fencepost-${port}`)
  : path.join(root, 'test-results', 'data');

/** A name for this machine that the browser does not count as secure, like the address of a laptop on a phone. */
export const insecureHost = 'laptop.test';

/** For flags that only save time. Chrome does not promise that they work, and they were tried only on Linux. */
export const onlyOnLinux = (...flags: string[]): string[] => (process.platform === 'linux' ? flags : []);

export const flags = [
  '--disable-gpu',
  '--disable-quic',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
  // Fewer processes pass fewer messages.
  ...onlyOnLinux('--in-process-gpu', '--enable-features=NetworkServiceInProcess2'),
  // Scripts stay compiled from page to page. A page lives for seconds, so only a search is worth optimising.
  '--js-flags=--no-flush-bytecode --no-sparkplug --initial-old-space-size=512 --min-semi-space-size=32 --invocation-count-for-maglev=10000 --invocation-count-for-turbofan=30000',
  `--host-resolver-rules=MAP ${insecureHost} 127.0.0.1`,
];

// A site of its own whose clock can be moved, and browsers whose clocks move with it, so that a test can live through
// several evenings.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { TZDate } from '@date-fns/tz';
import { type Browser, type BrowserContextOptions, expect, type Page } from '@playwright/test';
import { saveData } from '../scripts.ts';
import { node, root, startSite } from './own-site.ts';

const hourMs = 3_600_000;

export type EveningSite = {
  readonly address: string;
  /** Its database. */
  readonly file: string;
  /** Moves the server's clock to this moment. Resolves when the server has done so. */
  moveTo(moment: number): Promise<void>;
  close(): Promise<void>;
};

async function serverTime(address: string): Promise<number> {
  const response = await fetch(`${address}/api/me`).catch(() => null);
  return response?.ok ? ((await response.json()) as { now: number }).now : 0;
}

export async function openEveningSite(name: string): Promise<EveningSite> {
  const folder = path.join(root, 'test-results', name);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const file = path.join(folder, 'site.db');
  const clock = path.join(folder, 'clock');
  writeFileSync(clock, '0');
  const first = ['moved-clock.mjs', 'fixed-nonce.mjs'].map((name) => `--import=${new URL(name, import.meta.url)}`);
  const launcher = [...node, ...first];
  const { address, process: server, stop } = await startSite(file, { launcher, env: { MOVED_CLOCK: clock } });
  return {
    address,
    file,
    async moveTo(moment) {
      writeFileSync(clock, String(moment - Date.now()));
      server.kill('SIGUSR2');
      await expect.poll(async () => Math.abs((await serverTime(address)) - moment)).toBeLessThan(hourMs / 60);
    },
    close: async () => void (await stop()),
  };
}

/** Read once, so that a test which runs over midnight skips no day. */
const startedAt = Date.now();

/** The moment this many days from now, at an hour of the day in this time zone. */
export function evening(days: number, hour: number, minute: number, zone: string): number {
  const now = new TZDate(startedAt, zone);
  return new TZDate(now.getFullYear(), now.getMonth(), now.getDate() + days, hour, minute, zone).getTime();
}

/** A learner's browser in this time zone, at this moment. */
export async function learnerAt(
  browser: Browser,
  site: EveningSite,
  moment: number,
  look: BrowserContextOptions,
): Promise<Page> {
  const context = await browser.newContext({ baseURL: site.address, ...look });
  // These tests are long, and a missing button should not use up their time.
  context.setDefaultTimeout(20_000);
  await saveData(context);
  await context.clock.install({ time: moment });
  return context.newPage();
}

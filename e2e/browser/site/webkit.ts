// WebKitGTK, the engine of Safari, on a screen of its own. Playwright needs a build of WebKit that Debian does not
// have, so this speaks WebDriver (https://www.w3.org/TR/webdriver2/).
import { expect } from '@playwright/test';
import { freePort } from '../../support/free-port.ts';
import { programPath } from '../../support/programs.ts';
import { type Running, startProgram } from '../../support/site/own-site.ts';

/** An element is named by an XPath, and only visible ones count. */
export type WebKit = {
  open(address: string): Promise<void>;
  /** Runs the body of a function in the page. */
  run<Value>(script: string): Promise<Value>;
  shows(xpath: string): Promise<boolean>;
  waitFor(xpath: string): Promise<void>;
  press(xpath: string): Promise<void>;
  type(xpath: string, text: string): Promise<void>;
  close(): Promise<void>;
};

const elementKey = 'element-6066-11e4-a52e-4f735466cecf';

/** A click before hydration is lost, so an element counts once React has it. See `hydrated` in scripts.ts. */
const findScript = `
  const found = document.evaluate(arguments[0], document, null, XPathResult.ORDERED_NODE_SNAPSHOT_TYPE);
  const nodes = Array.from({ length: found.snapshotLength }, (_, at) => found.snapshotItem(at));
  const isReady = (node) => node.checkVisibility() && !node.disabled && Object.keys(node).some((key) => key.startsWith('__react'));
  return (document.querySelector('next-route-announcer') && nodes.find(isReady)) ?? null;`;

/** `folder` takes what the browser stores. */
export async function openWebKit(folder: string): Promise<WebKit> {
  const started: Running[] = [];
  const stopAll = async (): Promise<void> => {
    for (const program of started.toReversed()) await program.stop();
  };
  const port = await freePort();
  let base = `http://127.0.0.1:${port}`;

  async function call<Value>(path: string, body?: object, method = body ? 'POST' : 'GET'): Promise<Value> {
    const response = await fetch(base + path, { method, body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`WebDriver ${path}: ${value.error} ${value.message}`);
    return value;
  }

  try {
    // Xvfb takes a free display, and prints its number.
    const screen = [programPath('Xvfb'), '-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '800x1000x24'];
    started.push(await startProgram(screen, {}, /^\d+\n/m));
    const DISPLAY = `:${/^\d+$/m.exec(started[0]!.log())}`;
    const homes = { XDG_DATA_HOME: folder, XDG_CACHE_HOME: folder, XDG_CONFIG_HOME: folder };
    const env = { ...homes, DISPLAY, WAYLAND_DISPLAY: '', GDK_BACKEND: 'x11', WEBKIT_DISABLE_COMPOSITING_MODE: '1' };
    started.push(await startProgram([programPath('WebKitWebDriver'), `--port=${port}`], env, ''));
    await expect.poll(() => call('/status').catch(() => null)).toMatchObject({ ready: true });
    const options = { binary: programPath('MiniBrowser'), args: ['--automation'] };
    const capabilities = { alwaysMatch: { 'webkitgtk:browserOptions': options } };
    base += `/session/${(await call<{ sessionId: string }>('/session', { capabilities })).sessionId}`;
  } catch (error) {
    await stopAll();
    throw error;
  }

  const run = <Value>(script: string, ...args: unknown[]): Promise<Value> => call('/execute/sync', { script, args });
  const find = (xpath: string) => run<Record<string, string> | null>(findScript, xpath);
  const waitFor = (xpath: string) => expect.poll(() => find(xpath), { message: xpath, timeout: 30_000 }).not.toBeNull();

  async function elementAt(xpath: string): Promise<string> {
    await waitFor(xpath);
    const element = await find(xpath);
    // Otherwise it may lie under the bar at the bottom.
    await run("arguments[0].scrollIntoView({ block: 'center', behavior: 'instant' })", element);
    // A test is so fast that two clicks would be a double click, unless the mouse goes down elsewhere between them.
    await run("dispatchEvent(new MouseEvent('mousedown'))");
    return `/element/${element?.[elementKey]}`;
  }

  return {
    open: (url) => call('/url', { url }),
    run,
    shows: async (xpath) => (await find(xpath)) !== null,
    waitFor,
    press: async (xpath) => call(`${await elementAt(xpath)}/click`, {}),
    type: async (xpath, text) => call(`${await elementAt(xpath)}/value`, { text }),
    close: () => call<void>('', undefined, 'DELETE').finally(stopAll),
  };
}

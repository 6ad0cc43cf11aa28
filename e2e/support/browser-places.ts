// Where each system keeps Chromium, Chrome and Edge.
import { createRequire } from 'node:module';
import path from 'node:path';

type Variables = Readonly<Record<string, string | undefined>>;

function onWindows(env: Variables): string[] {
  const folders = [env.LOCALAPPDATA, env.ProgramFiles, env['ProgramFiles(x86)']];
  const files = [
    'Google/Chrome/Application/chrome.exe',
    'Microsoft/Edge/Application/msedge.exe',
    'Chromium/Application/chrome.exe',
  ];
  return files.flatMap((file) => folders.flatMap((folder) => (folder ? path.win32.join(folder, file) : [])));
}

const onMac = ({ HOME = '' }: Variables): string[] =>
  ['Google Chrome', 'Microsoft Edge', 'Chromium'].flatMap((name) =>
    ['', HOME].map((folder) => `${folder}/Applications/${name}.app/Contents/MacOS/${name}`),
  );

/** The headless shell opens a page with a third of the processor time, since it draws no window around it. */
const onLinux = ({ PATH = '' }: Variables): string[] =>
  'chromium-headless-shell chromium chromium-browser google-chrome google-chrome-stable microsoft-edge'
    .split(' ')
    .flatMap((name) => PATH.split(':').map((folder) => path.posix.join(folder, name)));

/** Best first. It is a generator, so that Playwright is loaded only if no other browser is found. */
export function* browserPlaces(platform: string = process.platform, env: Variables = process.env): Generator<string> {
  if (env.CHROMIUM_PATH) return yield env.CHROMIUM_PATH;
  if (platform === 'win32') yield* onWindows(env);
  else if (platform === 'darwin') yield* onMac(env);
  else yield* onLinux(env);
  const { chromium }: typeof import('@playwright/test') = createRequire(import.meta.url)('@playwright/test');
  yield chromium.executablePath();
}

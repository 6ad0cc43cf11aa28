import { chromium } from '@playwright/test';
import { expect, test } from 'vitest';
import { browserPlaces } from './browser-places.ts';

const env = {
  PATH: '/usr/local/bin:/usr/bin',
  HOME: '/Users/ada',
  LOCALAPPDATA: 'C:\\Users\\ada\\AppData\\Local',
  ProgramFiles: 'C:\\Program Files',
  'ProgramFiles(x86)': 'C:\\Program Files (x86)',
};

const usualPlaces = {
  linux: ['/usr/bin/chromium-headless-shell', '/usr/local/bin/google-chrome', '/usr/bin/microsoft-edge'],
  darwin: [
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    '/Users/ada/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    '/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
  ],
  win32: [
    'C:\\Users\\ada\\AppData\\Local\\Google\\Chrome\\Application\\chrome.exe',
    'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
    'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe',
  ],
};

test.each(Object.entries(usualPlaces))('%s tries Chrome, then Edge, then Playwright’s own', (platform, places) => {
  const expected = [...places, chromium.executablePath()];
  expect([...browserPlaces(platform, env)].filter((file) => expected.includes(file))).toEqual(expected);
});

test.each(Object.keys(usualPlaces))('%s tries only CHROMIUM_PATH if that is set', (platform) => {
  expect([...browserPlaces(platform, { ...env, CHROMIUM_PATH: 'mine' })]).toEqual(['mine']);
});

// Where each browser recognises speech, by what it says about itself.
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type Availability, installSpeech, newRecognition, speechAvailability, speechService } from './recogniser.ts';

beforeEach(() => void vi.stubGlobal('isSecureContext', true));
afterEach(() => void vi.unstubAllGlobals());

test.each<[Availability, Availability, Availability, string[]]>([
  ['available', 'available', 'available', ['dictation']],
  ['downloadable', 'available', 'downloadable', ['dictation']],
  ['unavailable', 'available', 'available', ['dictation']],
  ['unavailable', 'downloadable', 'downloadable', ['dictation', 'command']],
])('with dictation %s and commands %s, speech is %s and installs %j', async (dictation, command, shown, installs) => {
  const models = { dictation, command };
  type Asked = { quality: keyof typeof models };
  const install = vi.fn(async ({ quality }: Asked) => models[quality] !== 'unavailable');
  vi.stubGlobal('navigator', { vendor: '' });
  vi.stubGlobal('SpeechRecognition', { available: async ({ quality }: Asked) => models[quality], install });
  expect([await speechAvailability(), await installSpeech()]).toEqual([shown, true]);
  expect(install.mock.calls.map(([{ quality }]) => quality)).toEqual(installs);
});

const chromium = { vendor: 'Google Inc.', userAgent: 'Windows Chrome/130' };
const chrome = { ...chromium, userAgentData: { brands: [{ brand: 'Chromium' }, { brand: 'Google Chrome' }] } };
const android = { ...chrome, userAgent: 'Linux; Android 10; K Chrome/130' };

function openIn(navigator: object): void {
  vi.stubGlobal('navigator', navigator);
  vi.stubGlobal('chrome', { csi: {} });
  vi.stubGlobal('webkitSpeechRecognition', class {});
}

test.each<[string, object, object | null]>([
  ['Chrome', chrome, { maker: 'Google' }],
  ['Chrome on Android', android, { maker: 'Google' }],
  ['Edge', { ...chromium, userAgent: 'Chrome/130 Edg/130' }, { maker: 'Microsoft' }],
  ['Chrome on an iPhone', { vendor: 'Apple Computer, Inc.', userAgent: 'iPhone CriOS/130' }, { maker: 'Apple' }],
  ['Samsung Internet', { ...chromium, userAgent: 'Android SamsungBrowser/27 Chrome/125' }, { maker: null }],
  ['Brave', { ...chromium, brave: {} }, null],
  ['Opera', { ...chromium, userAgent: 'Chrome/130 OPR/115' }, null],
])('%s without a model on the device has this service', async (_, navigator, service) => {
  openIn(navigator);
  expect([await speechAvailability(), speechService()]).toEqual(['unavailable', service]);
});

test('a browser without the interface has no service', () => {
  vi.stubGlobal('navigator', { vendor: '', userAgent: 'Firefox/140' });
  expect(speechService()).toBeNull();
});

test('over plain HTTP, speech is recognised nowhere', async () => {
  openIn(chrome);
  vi.stubGlobal('SpeechRecognition', { available: async () => 'available' });
  vi.stubGlobal('isSecureContext', false);
  expect([await speechAvailability(), speechService()]).toEqual(['unavailable', null]);
});

test.each<[string, object, boolean]>([
  ['a desktop', chrome, true],
  ['an Android phone', android, false],
  ['an Android tablet that asks for desktop pages', { ...chrome, userAgent: 'X11; Linux', maxTouchPoints: 5 }, false],
])('only Android is asked for one phrase at a time: %s', (_, navigator, continuous) => {
  openIn(navigator);
  expect(newRecognition('service')).toMatchObject({ continuous, processLocally: false });
});

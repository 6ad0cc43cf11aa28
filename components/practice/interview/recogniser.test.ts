import { afterEach, expect, test, vi } from 'vitest';
import { type Availability, installSpeech, speechAvailability } from './recogniser.ts';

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

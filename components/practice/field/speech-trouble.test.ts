import { expect, test } from 'vitest';
import { troubleOf } from './speech-trouble.ts';

const usual = { hasWorked: false, isOnline: true, isApple: false };

test.each<[string, Partial<typeof usual>, string, boolean]>([
  ['network', {}, 'cannot reach a speech service', true],
  ['network', { hasWorked: true }, 'try again', false],
  ['network', { isOnline: false }, 'try again', false],
  ['service-not-allowed', { isApple: true }, 'Siri or Dictation', true],
  ['language-not-supported', {}, 'keyboard’s microphone', true],
  ['aborted', {}, 'Press Speak to go on', false],
])('the error %s with %j says “%s”, and withdraws Speak: %s', (error, differences, words, isLasting) => {
  const trouble = troubleOf(error, { ...usual, ...differences });
  expect(trouble).toEqual({ message: expect.stringContaining(words), isLasting });
});

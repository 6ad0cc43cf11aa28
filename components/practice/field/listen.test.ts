// The recogniser here is simulated. It does what the browsers' sources and bug reports describe.
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { listen } from './listen.ts';
import type { Recognition } from './recogniser.ts';

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('document', { hidden: false });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function startListening(start = vi.fn()) {
  const recognition = { start, stop: vi.fn(), abort: vi.fn() } as unknown as Recognition;
  const heard = { words: '', ends: [] as (string | null)[] };
  const listening = listen(
    recognition,
    (words) => Object.assign(heard, { words }),
    (error) => heard.ends.push(error),
  );
  const say = (...phrases: string[]): void =>
    recognition.onresult?.({ results: phrases.map((transcript) => [{ transcript }]) });
  function endRound(afterMs: number, error?: string): void {
    vi.advanceTimersByTime(afterMs);
    if (error) recognition.onerror?.({ error });
    recognition.onend?.();
  }
  return { ...listening, recognition, start, heard, say, endRound };
}

test('an answer of 90 seconds survives a recogniser that ends at each pause', () => {
  const { heard, say, endRound } = startListening();
  const phrases = ['I take a lease', 'I renew it', 'I renew it', 'each write has a token', 'the store checks it'];
  for (const phrase of phrases) {
    say('a first guess');
    say(phrase);
    endRound(8_000);
    endRound(5_000, 'no-speech');
    endRound(5_000);
  }
  expect(heard).toEqual({ words: phrases.join(' '), ends: [] });
});

test.each([
  [['I take', 'I take a', 'i take a lease', 'I take a lease'], 'I take a lease'],
  [['I take a lease', '', ' and renew it'], 'I take a lease and renew it'],
  [['no', 'now it expires'], 'no now it expires'],
])('the results %j are heard as “%s”', (results, words) => {
  const { heard, say } = startListening();
  say(...results);
  expect(heard.words).toBe(words);
});

test('an empty last result deletes no words', () => {
  const { heard, say } = startListening();
  say('I take a lease');
  say('');
  expect(heard.words).toBe('I take a lease');
});

test.each(['network', 'not-allowed', 'service-not-allowed', 'audio-capture', 'aborted'])(
  'the error %s starts no new round',
  (error) => {
    const { heard, start, endRound } = startListening();
    endRound(2_000, error);
    expect([heard.ends, start.mock.calls.length]).toEqual([[error], 1]);
  },
);

test.each([
  ['ends at once', 10, 3],
  ['hears nothing for half a minute', 8_000, 4],
])('a recogniser that %s is not started forever', (_, roundMs, starts) => {
  const { heard, start, endRound } = startListening();
  for (let round = 0; round < 20; round += 1) endRound(roundMs, 'no-speech');
  expect([heard.ends, start.mock.calls.length]).toEqual([[null], starts]);
});

test('a hidden page starts no new round', () => {
  const { heard, say, endRound } = startListening();
  say('I take a lease');
  vi.stubGlobal('document', { hidden: true });
  endRound(2_000);
  expect(heard.ends).toEqual([null]);
});

test('a later round that is refused does not blame the permission', () => {
  const { heard, say, endRound } = startListening();
  say('I take a lease');
  endRound(2_000);
  endRound(0, 'not-allowed');
  expect(heard).toEqual({ words: 'I take a lease', ends: ['aborted'] });
});

test('a start that throws ends the listening', async () => {
  const { heard } = startListening(
    vi.fn(() => {
      throw new DOMException('Already started', 'InvalidStateError');
    }),
  );
  await vi.advanceTimersByTimeAsync(0);
  expect(heard.ends).toEqual(['aborted']);
});

test('finishing delivers the last words, starts no new round, and frees the microphone', async () => {
  const { heard, start, recognition, say, endRound, finish } = startListening();
  const finished = finish();
  say('I take a lease');
  endRound(500);
  await finished;
  expect(heard).toEqual({ words: 'I take a lease', ends: [null] });
  expect(start).toHaveBeenCalledOnce();
  expect(recognition.abort).toHaveBeenCalledOnce();
});

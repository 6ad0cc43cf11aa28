// Listens to one answer. Browsers end a recognition at a pause, so it takes several rounds, whose words are joined.
import type { Recognition } from './recogniser.ts';

export type Listening = {
  /** Stops recording, and resolves when the words that were spoken until now have been delivered. */
  readonly finish: () => Promise<void>;
  /** Drops the words that are not recognised yet. */
  readonly abort: () => void;
};

/** A recogniser that has not ended this long after `stop()` is aborted. */
const maxFinishMs = 3_000;
/** No new round starts after this long without a word, so a forgotten microphone does not stay on. */
const maxSilenceMs = 30_000;
/** A shorter round without a word has failed, even if it reports no error. */
const minRoundMs = 1_000;
const maxFailedRounds = 3;

/**
 * Android can report a phrase twice, or again with more words. Sources: Chromium's SpeechRecognitionImpl.java, and
 * https://github.com/JamesBrill/react-speech-recognition/pull/31
 */
function withoutRepeats(phrases: readonly string[]): readonly string[] {
  const plain = phrases.map((phrase) => `${phrase.toLowerCase()} `);
  return phrases.filter((_, at) => !plain[at + 1]?.startsWith(plain[at]!));
}

/**
 * `onWords` gets all words so far, since later ones can change earlier ones. `onEnd` is called once. Call this within a
 * press, or Safari may refuse the microphone.
 */
export function listen(
  recognition: Recognition,
  onWords: (words: string) => void,
  onEnd: (error: string | null) => void,
): Listening {
  let resolveEnded: () => void;
  const ended = new Promise<void>((resolve) => {
    resolveEnded = resolve;
  });
  const rounds: string[] = [];
  let startedAt = 0;
  let heardAt = performance.now();
  let failedRounds = 0;
  let finishTimer: ReturnType<typeof setTimeout> | undefined;
  let isOver = false;

  function end(error: string | null): void {
    if (isOver) return;
    isOver = true;
    clearTimeout(finishTimer);
    Object.assign(recognition, { onresult: null, onerror: null, onend: null });
    // Safari can keep the microphone on after `stop()`.
    recognition.abort();
    onEnd(error);
    resolveEnded();
  }

  function startRound(): void {
    rounds.push('');
    startedAt = performance.now();
    try {
      recognition.start();
    } catch {
      queueMicrotask(() => end('aborted'));
    }
  }

  recognition.onresult = ({ results }) => {
    const phrases = Array.from(results).flatMap((result) => result[0]?.transcript.trim() || []);
    if (phrases.length === 0) return;
    rounds[rounds.length - 1] = withoutRepeats(phrases).join(' ');
    heardAt = performance.now();
    onWords(rounds.filter(Boolean).join(' '));
  };
  recognition.onerror = ({ error }) => {
    // This is a pause, and `onend` follows.
    if (error === 'no-speech') return;
    // The first round had the microphone. A later one is refused if the recogniser is busy, or wants a new press.
    end(error === 'not-allowed' && rounds.length > 1 ? 'aborted' : error);
  };
  recognition.onend = () => {
    const now = performance.now();
    failedRounds = rounds.at(-1) === '' && now - startedAt < minRoundMs ? failedRounds + 1 : 0;
    const isIdle = document.hidden || now - heardAt > maxSilenceMs;
    if (finishTimer !== undefined || isIdle || failedRounds >= maxFailedRounds) end(null);
    else startRound();
  };
  startRound();

  function finish(): Promise<void> {
    finishTimer ??= setTimeout(end, maxFinishMs, null);
    recognition.stop();
    return ended;
  }
  return { finish, abort: () => end(null) };
}

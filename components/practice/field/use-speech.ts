// Dictation into a field: on the device where the browser can do that, and else through its service, after a consent.
import { useEffect, useRef, useState } from 'react';
import { stopReadingAloud } from '#lib/browser/read-aloud.ts';
import { setVoiceConsent, useVoiceConsent } from '#lib/browser/storage/voice-consent.ts';
import { type Listening, listen } from './listen.ts';
import { installSpeech, newRecognition, type SpeechService, speechAvailability, speechService } from './recogniser.ts';
import { keyboardAdvice, troubleOf } from './speech-trouble.ts';

export type Dictation = {
  /** `asking`: it waits for the consent. `declined`: a press asks again. */
  readonly state: 'unavailable' | 'downloadable' | 'installing' | 'available' | 'asking' | 'declined' | 'listening';
  /** Whether it uses the browser's service, with the learner's consent. */
  readonly sendsAudio: boolean;
  readonly maker: SpeechService['maker'];
  readonly install: () => void;
  /** The spoken words are added to `before`. False if it asks for the consent first, which the next call gives. */
  readonly start: (before: string) => boolean;
  /** Refuses the consent, or takes it back. */
  readonly decline: () => void;
  /** Waits for the last words. Resolves to the whole text, or to null if nothing was being dictated. */
  readonly finish: () => Promise<string | null>;
  readonly abort: () => void;
};

/**
 * Some browsers neither listen nor report an error. That looks the same as a learner who thinks first. An iPhone's
 * home-screen app is one: https://github.com/JamesBrill/react-speech-recognition/issues/104
 */
const maxWaitForWordsMs = 12_000;

/** What earlier fields have found out. It lasts until the page is loaded again. */
const seen = { hasWorked: false, cannotWork: false };

/** `isLate`: the words came after the learner stopped. `onTrouble` gets null when its message is outdated. */
export function useSpeech(
  onText: (text: string, isLate: boolean) => void,
  onTrouble: (message: string | null) => void,
): Dictation {
  const [state, setState] = useState<Exclude<Dictation['state'], 'declined'>>('unavailable');
  const [service, setService] = useState<SpeechService | null>(null);
  const consent = useVoiceConsent();
  const lacksConsent = service !== null && consent !== 'allowed';
  const current = useRef<(Listening & { text: string; isStopped: boolean }) | null>(null);
  const textHandler = useRef(onText);
  textHandler.current = onText;

  useEffect(() => {
    void speechAvailability().then((found) => {
      if (seen.cannotWork) return;
      const fallback = found === 'unavailable' ? speechService() : null;
      setService(fallback);
      // Installing also waits for a download that is under way.
      setState(fallback ? 'available' : found === 'downloading' ? 'downloadable' : found);
    });
    return () => current.current?.abort();
  }, []);

  useEffect(() => {
    if (!lacksConsent || !current.current) return;
    current.current.isStopped = true;
    current.current.abort();
  }, [lacksConsent]);

  function abort(): void {
    if (state === 'asking') setState('available');
    if (current.current) current.current.isStopped = true;
    current.current?.abort();
  }

  async function finish(): Promise<string | null> {
    if (state === 'asking') setState('available');
    const dictation = current.current;
    if (!dictation) return null;
    dictation.isStopped = true;
    await dictation.finish();
    return dictation.text;
  }

  function start(before: string): boolean {
    if (lacksConsent && state !== 'asking') {
      setState('asking');
      return false;
    }
    if (lacksConsent) setVoiceConsent('allowed');
    stopReadingAloud();
    dictate(before);
    return true;
  }

  function dictate(before: string): void {
    let showsHint = false;
    const hintTimer = setTimeout(() => {
      showsHint = true;
      onTrouble(`No words have arrived yet. ${keyboardAdvice}`);
    }, maxWaitForWordsMs);
    function dropHint(): void {
      clearTimeout(hintTimer);
      if (showsHint) onTrouble(null);
      showsHint = false;
    }
    function hear(words: string): void {
      dropHint();
      seen.hasWorked = true;
      dictation.text = `${before.trimEnd()} ${words}`.trim();
      textHandler.current(dictation.text, dictation.isStopped);
    }
    function end(error: string | null): void {
      dropHint();
      current.current = null;
      const isApple = service?.maker === 'Apple';
      const trouble = troubleOf(error, { hasWorked: seen.hasWorked, isOnline: navigator.onLine, isApple });
      seen.cannotWork = trouble.isLasting;
      setState(trouble.isLasting ? 'unavailable' : 'available');
      if (!dictation.isStopped) onTrouble(trouble.message);
    }
    const recognition = newRecognition(service ? 'service' : 'device');
    const dictation = { ...listen(recognition, hear, end), text: before, isStopped: false };
    current.current = dictation;
    setState('listening');
  }

  function decline(): void {
    abort();
    setVoiceConsent('declined');
  }

  async function install(): Promise<void> {
    if (state === 'installing') return;
    setState('installing');
    if (await installSpeech()) return setState('available');
    const fallback = speechService();
    setService(fallback);
    setState(fallback ? 'available' : 'downloadable');
    onTrouble(`The download failed. ${fallback ? 'Speak can use the browser’s service instead.' : keyboardAdvice}`);
  }

  return {
    state: state === 'available' && service && consent === 'declined' ? 'declined' : state,
    sendsAudio: service !== null && !lacksConsent,
    maker: service?.maker ?? null,
    install,
    start,
    decline,
    finish,
    abort,
  };
}

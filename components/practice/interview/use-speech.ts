// Dictation into a field.
import { useEffect, useRef, useState } from 'react';
import { installSpeech, listen, speechAvailability } from './recogniser.ts';

export type Dictation = {
  readonly state: 'unavailable' | 'downloadable' | 'installing' | 'available' | 'listening';
  readonly install: () => void;
  /** The spoken words are added to `before`. */
  readonly start: (before: string) => void;
  readonly stop: () => void;
};

const troubles: Readonly<Record<string, string>> = {
  'not-allowed': 'The microphone is blocked. Type, or allow it in the browser.',
  'audio-capture': 'No microphone was found. Type your answer.',
};

export function useSpeech(onText: (text: string) => void, onTrouble: (message: string) => void): Dictation {
  const [state, setState] = useState<Dictation['state']>('unavailable');
  const abort = useRef<(() => void) | null>(null);
  const textHandler = useRef(onText);
  textHandler.current = onText;

  useEffect(() => {
    // Installing also waits for a download that is under way.
    void speechAvailability().then((found) => setState(found === 'downloading' ? 'downloadable' : found));
    return () => abort.current?.();
  }, []);

  function stop(): void {
    if (!abort.current) return;
    abort.current();
    abort.current = null;
    setState('available');
  }

  function start(before: string): void {
    setState('listening');
    abort.current = listen(
      (words) => textHandler.current(`${before.trimEnd()} ${words}`.trim()),
      (error) => {
        stop();
        onTrouble(troubles[error ?? ''] ?? 'The browser stopped listening. Press Speak to go on, or type.');
      },
    );
  }

  async function install(): Promise<void> {
    setState('installing');
    const isInstalled = await installSpeech();
    setState(isInstalled ? 'available' : 'downloadable');
    if (!isInstalled) onTrouble('The download failed. Type, or use your keyboard’s microphone.');
  }

  return { state, install, start, stop };
}

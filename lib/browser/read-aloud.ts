'use client';
// Lets the browser read the interviewer's words aloud, if the learner has switched that on.
import { useSyncExternalStore } from 'react';
import { listen, stopAll } from '#lib/listen.ts';
import { readText, writeText } from './storage/local-store.ts';
import { makeSignal } from './storage/signal.ts';

const key = 'fencepost.read-aloud';
const changed = makeSignal();

const current = (): boolean | null => (globalThis.speechSynthesis ? readText(key) !== null : null);

/** Null where the browser cannot speak, and until the page is hydrated. */
export const useReadsAloud = (): boolean | null => useSyncExternalStore(changed.subscribe, current, () => null);

export function setReadsAloud(isOn: boolean): void {
  writeText(key, isOn ? 'on' : null);
  changed.emit();
}

/** `needs-press`: a browser may refuse to speak until the learner has pressed something on the page. */
export type VoiceTrouble = 'needs-press' | 'no-voice' | 'failed';

/** Without a voice, some browsers neither speak nor report an error. */
const maxSilenceMs = 4_000;

/** Returns a function that stops the voice. `onTrouble` gets null when the voice starts. */
export function readAloud(text: string, onTrouble: (trouble: VoiceTrouble | null) => void): () => void {
  const utterance = new SpeechSynthesisUtterance(text.replaceAll('`', ''));
  utterance.lang = 'en';
  function report(trouble: VoiceTrouble | null): void {
    clearTimeout(timer);
    // The voices load late, so an empty list means something only after a failure.
    onTrouble(trouble === 'failed' && speechSynthesis.getVoices().length === 0 ? 'no-voice' : trouble);
  }
  const timer = setTimeout(report, maxSilenceMs, 'failed');
  utterance.onstart = () => report(null);
  utterance.onerror = ({ error }) => {
    if (error === 'not-allowed') report('needs-press');
    else report(error === 'canceled' || error === 'interrupted' ? null : 'failed');
  };
  function stop(): void {
    clearTimeout(timer);
    utterance.onerror = null;
    speechSynthesis.cancel();
  }
  speechSynthesis.speak(utterance);
  // The learner has begun or sent their answer.
  return stopAll(listen(window, 'submit', stop), listen(window, 'pagehide', stop), stop);
}

/** The microphone must not hear the interviewer. */
export const stopReadingAloud = (): void => globalThis.speechSynthesis?.cancel();

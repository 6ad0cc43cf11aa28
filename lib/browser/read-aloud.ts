'use client';
// Lets the browser read the interviewer's words aloud, if the learner has switched that on.
import { useSyncExternalStore } from 'react';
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

/** Returns a function that stops the voice. */
export function readAloud(text: string): () => void {
  const utterance = new SpeechSynthesisUtterance(text.replaceAll('`', ''));
  utterance.lang = 'en';
  const stop = () => speechSynthesis.cancel();
  speechSynthesis.speak(utterance);
  // “Speak” submits the form, and the microphone must not hear the interviewer.
  addEventListener('submit', stop);
  addEventListener('pagehide', stop);
  return () => {
    removeEventListener('submit', stop);
    removeEventListener('pagehide', stop);
    stop();
  };
}

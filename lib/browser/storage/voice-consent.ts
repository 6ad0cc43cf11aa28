'use client';
// Whether the learner lets this browser send their voice to its speech service. It ends when the browser changes
// hands.
import { useSyncExternalStore } from 'react';
import { listen, stopAll } from '#lib/listen.ts';
import { userChanged } from './browser-user.ts';
import { readText, writeText } from './local-store.ts';
import { makeSignal } from './signal.ts';

/** Null until the learner has chosen. */
export type VoiceConsent = 'allowed' | 'declined' | null;

const key = 'fencepost.voice-consent';
const changed = makeSignal();

function current(): VoiceConsent {
  const stored = readText(key);
  return stored === 'allowed' || stored === 'declined' ? stored : null;
}

function subscribe(listener: () => void): () => void {
  // A change of user can end it without a reload, and another tab can take it back.
  return stopAll(changed.subscribe(listener), userChanged.subscribe(listener), listen(window, 'storage', listener));
}

export const useVoiceConsent = (): VoiceConsent => useSyncExternalStore(subscribe, current, () => null);

export function setVoiceConsent(consent: NonNullable<VoiceConsent>): void {
  writeText(key, consent);
  changed.emit();
}

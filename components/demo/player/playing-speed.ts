// The playing speed of all demos, stored in the browser.
import { useSyncExternalStore } from 'react';
import { readText, writeText } from '#lib/browser/storage/local-store.ts';
import { makeSignal } from '#lib/browser/storage/signal.ts';

export const speeds = ['slow', 'normal', 'fast'] as const;
export type Speed = (typeof speeds)[number];
/** Multiplies the time between two steps. */
export const slower: { readonly [speed in Speed]: number } = { slow: 2.5, normal: 1, fast: 0.4 };

const key = 'demo-speed';
const changed = makeSignal();

const read = (): Speed => speeds.find((speed) => speed === readText(key)) ?? 'normal';

function choose(speed: Speed): void {
  writeText(key, speed);
  changed.emit();
}

export const useSpeed = (): readonly [Speed, typeof choose] => [
  useSyncExternalStore(changed.subscribe, read, () => 'normal'),
  choose,
];

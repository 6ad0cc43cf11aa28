'use client';
// The button for the light or dark theme. The browser keeps the choice, and a script in the head applies it.
import { useSyncExternalStore } from 'react';
import { themeKey } from '#lib/browser/storage/head-scripts.ts';
import { writeText } from '#lib/browser/storage/local-store.ts';
import { makeSignal } from '#lib/browser/storage/signal.ts';
import { listen, stopAll } from '#lib/listen.ts';

const changed = makeSignal();
const opposites = { light: 'dark', dark: 'light' } as const;

function subscribe(listener: () => void): () => void {
  const system = window.matchMedia('(prefers-color-scheme: dark)');
  return stopAll(changed.subscribe(listener), listen(system, 'change', listener));
}

function current(): 'light' | 'dark' {
  const chosen = document.documentElement.dataset.theme;
  if (chosen === 'light' || chosen === 'dark') return chosen;
  return window.matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
}

export function ThemeButton() {
  const theme = useSyncExternalStore(subscribe, current, () => null);
  function change() {
    // A press from before hydration is replayed while `theme` may still be unknown.
    const next = opposites[current()];
    document.documentElement.dataset.theme = next;
    writeText(themeKey, next);
    changed.emit();
  }
  return (
    <button type="button" data-early-press="" onClick={change}>
      Use the {theme ? opposites[theme] : 'other'} theme
    </button>
  );
}

'use client';
// The depth of a reader: mid, senior or staff. The browser keeps the choice, and a script in the head puts it on <html>. Lessons
// fold the passages that are deeper.
import { useSyncExternalStore } from 'react';
import { DEPTH_KEY } from '#lib/browser/storage/head-scripts.ts';
import { type Depth, depths } from '#lib/cards/card.ts';
import { defaultDepth, depthNames } from '#lib/cards/depth.ts';

const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function current(): Depth {
  const chosen = document.documentElement.dataset.depth;
  return depths.find((depth) => depth === chosen) ?? defaultDepth;
}

function chooseDepth(depth: Depth): void {
  document.documentElement.dataset.depth = depth;
  try {
    localStorage.setItem(DEPTH_KEY, depth);
  } catch {
    // Storage may be forbidden; the choice then lasts as long as the page.
  }
  for (const listener of listeners) listener();
}

const planKey = 'fencepost-plan-level';

/** A plan counts the minutes of its level, so lessons are shown at that level. */
export function takeLevel(level: Depth): void {
  try {
    localStorage.setItem(planKey, level);
  } catch {
    // As above.
  }
  chooseDepth(level);
}

/** Applies a level chosen on another device, once. A later choice on this device stays. */
export function followLevel(level: Depth): void {
  try {
    if (localStorage.getItem(planKey) === level) return;
  } catch {
    return;
  }
  takeLevel(level);
}

/** Null on the server and while the page hydrates. */
export function useDepth(): Depth | null {
  return useSyncExternalStore(subscribe, current, () => null);
}

/** A form sends the choice as `depth`. */
export function DepthChoice() {
  const chosen = useDepth();
  return (
    <fieldset className="flex flex-wrap items-center gap-x-5 text-[0.9375rem]" disabled={chosen === null}>
      <legend className="float-left mr-5 flex min-h-11 items-center text-muted">Level</legend>
      {depths.map((depth) => (
        <label key={depth} className="flex min-h-11 items-center gap-2">
          <input
            type="radio"
            name="depth"
            value={depth}
            checked={chosen === depth}
            onChange={() => chooseDepth(depth)}
            className="size-4 accent-accent"
          />
          {depthNames[depth]}
        </label>
      ))}
    </fieldset>
  );
}

'use client';
// The depth of a reader: mid, senior or staff. A script in the head puts the stored choice on <html>. Lessons fold the
// passages that are deeper.
import { useSyncExternalStore } from 'react';
import { type Depth, depths } from '#lib/cards/card.ts';
import { defaultDepth } from '#lib/cards/depth.ts';
import { depthKey } from './storage/head-scripts.ts';
import { readText, writeText } from './storage/local-store.ts';
import { makeSignal } from './storage/signal.ts';

const planKey = 'fencepost-plan-level';
const changed = makeSignal();

const current = (): Depth => depths.find((depth) => depth === document.documentElement.dataset.depth) ?? defaultDepth;

export function chooseDepth(depth: Depth): void {
  document.documentElement.dataset.depth = depth;
  writeText(depthKey, depth);
  changed.emit();
}

/** A plan counts the minutes of its level, so lessons are shown at that level. */
export function takeLevel(level: Depth): void {
  writeText(planKey, level);
  chooseDepth(level);
}

/** Applies a level chosen on another device, once. A later choice on this device stays. */
export function followLevel(level: Depth): void {
  if (readText(planKey) !== level) takeLevel(level);
}

/** Null on the server and while the page hydrates. */
export const useDepth = (): Depth | null => useSyncExternalStore(changed.subscribe, current, () => null);

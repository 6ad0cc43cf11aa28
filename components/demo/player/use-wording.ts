'use client';
// Gives every part of a demo or a puzzle the same seconds, tokens and names.
import { createContext, useContext, useMemo } from 'react';
import { wordingOf } from '#lib/demo/wording.ts';
import type { Scenario, Wording } from '#lib/lock/index.ts';

export const ShownScenario = createContext<Scenario | null>(null);

export function useWording(): Wording {
  const scenario = useContext(ShownScenario);
  if (!scenario) throw new Error('useWording needs a ShownScenario around it');
  return useMemo(() => wordingOf(scenario), [scenario]);
}

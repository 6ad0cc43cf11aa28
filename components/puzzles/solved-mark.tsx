'use client';
import type { ReactNode } from 'react';
import { useMe } from '#lib/browser/me.ts';

export function SolvedMark({ id }: { id: string }): ReactNode {
  return useMe()?.levels.some(({ level }) => level === id) && 'Solved';
}

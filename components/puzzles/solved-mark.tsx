'use client';
import type { ReactNode } from 'react';
import { useMe } from '#lib/browser/me.ts';
import { PuzzleMark } from './puzzle-mark.tsx';

export function SolvedMark({ id }: { id: string }): ReactNode {
  return <PuzzleMark state={useMe()?.levels.some(({ level }) => level === id) ? 'solved' : 'open'} />;
}

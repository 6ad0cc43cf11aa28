// Converts between the rows of CardState and ReviewLog and the values of lib/study.
import 'server-only';
import type { CardEvent } from '#lib/study/fold.ts';
import type { GradeNumber, Memory } from '#lib/study/schedule.ts';
import type { Transaction } from './db.ts';

type Row = NonNullable<Awaited<ReturnType<Transaction['cardState']['findFirst']>>>;

export function memoryOf(row: Omit<Row, 'userId' | 'cardId' | 'version' | 'aside'>): Memory {
  return {
    due: row.due.getTime(),
    stability: row.stability,
    difficulty: row.difficulty,
    scheduledDays: row.scheduledDays,
    learningSteps: row.learningSteps,
    reps: row.reps,
    lapses: row.lapses,
    state: row.state,
    lastReview: row.lastReview?.getTime() ?? null,
  };
}

export function columnsOf(memory: Memory) {
  return {
    ...memory,
    due: new Date(memory.due),
    lastReview: memory.lastReview === null ? null : new Date(memory.lastReview),
  };
}

type LogRow = { id: string; kind: string; grade: number | null; undoes: string | null; at: Date };

export function eventOf(row: LogRow): CardEvent {
  const base = { id: row.id, at: row.at.getTime() };
  if (row.kind === 'grade') return { ...base, kind: 'grade', grade: row.grade as GradeNumber };
  if (row.kind === 'undo') return { ...base, kind: 'undo', undoes: row.undoes ?? '' };
  return { ...base, kind: row.kind as 'bring' | 'aside' | 'back' };
}

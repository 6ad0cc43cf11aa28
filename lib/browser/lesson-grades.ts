// Grades a card where its lesson shows it. The browser remembers the grade for the evening, so that going back or
// reloading does not grade the card again.
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';
import { outbox } from './outbox/outbox.ts';
import { newId } from './storage/id.ts';
import { readLocal, writeLocal } from './storage/local-store.ts';
import { serverTime } from './storage/server-time.ts';

const key = 'fencepost-lesson-grades';
/** Longer than an evening, and over before the next one. */
const keptMs = 12 * 3_600_000;

type LessonGrade = { readonly cardId: string; readonly grade: GradeNumber; readonly at: number };

function recentGrades(): readonly LessonGrade[] {
  const stored = readLocal(key);
  return Array.isArray(stored) ? stored.filter((one: LessonGrade | null) => one && serverTime() - one.at < keptMs) : [];
}

export const lessonGradeOf = (cardId: string): GradeNumber | undefined =>
  recentGrades().find((one) => one.cardId === cardId)?.grade;

export function gradeInLesson(cardId: string, grade: GradeNumber): void {
  if (lessonGradeOf(cardId)) return;
  const given = { cardId, grade, at: serverTime() };
  writeLocal(key, [...recentGrades(), given]);
  // A static page cannot know the card's version, so the server merges the grade by its time, as for a stored deck.
  outbox.push({ ...given, kind: 'grade', id: newId(), seenVersion: 0 }, { isFromCopy: true });
}

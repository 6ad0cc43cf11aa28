// Counts the reader's place in a lesson towards the time that is left tonight.
import 'server-only';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { screensOf } from '#lib/node/course/mdx/screens.ts';
import { listDrafts } from '#lib/node/store/drafts.ts';
import { parsePlace, screenAt, shareAt } from '#lib/plan/reading-place.ts';
import { placePrefix, valueIn } from '#lib/sync/draft.ts';
import type { StepNow } from './evenings.ts';

export async function withReadingProgress(userId: string, steps: readonly StepNow[]): Promise<readonly StepNow[]> {
  const places = await listDrafts(userId, placePrefix);
  return steps.map((now) => {
    const { step, state } = now;
    if (step.kind !== 'lesson' || state !== 'open') return now;
    const stored = places.find(({ name }) => name === placePrefix + step.slug);
    const lesson = lessonBySlug(step.slug);
    if (!stored?.value || !lesson) return now;
    const passages = screensOf(lesson.tree).flatMap(({ passage }) => (step.passages.includes(passage) ? passage : []));
    return { ...now, done: shareAt(passages, screenAt(passages, parsePlace(valueIn(stored)))) };
  });
}

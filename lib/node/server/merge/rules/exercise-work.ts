// Merges two rows of work on one exercise.
import 'server-only';
import type { UserRow } from '#lib/node/store/whole-user/rows.ts';
import type { Rule } from './rule.ts';

const isEarlier = (one: Date | null, other: Date | null): boolean => one !== null && (other === null || one < other);

/** The first review, the first pass and the newer draft. Going back to the given code there deletes no draft here. */
function bothWorks(own: UserRow<'ExerciseWork'>, incoming: UserRow<'ExerciseWork'>): UserRow<'ExerciseWork'> {
  const { wasRight, reviewedAt } = isEarlier(incoming.reviewedAt, own.reviewedAt) ? incoming : own;
  const { passedAt } = isEarlier(incoming.passedAt, own.passedAt) ? incoming : own;
  const isNewer = incoming.draft !== null && Number(incoming.draftedAt) > Number(own.draftedAt);
  const { draft, draftedAt } = isNewer ? incoming : own;
  return { exerciseId: own.exerciseId, wasRight, reviewedAt, passedAt, draft, draftedAt };
}

export const exerciseWorkRule: Rule<UserRow<'ExerciseWork'>> = { same: ['exerciseId'], merged: bothWorks };

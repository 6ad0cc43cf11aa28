// Merges two rows of work on one exercise.
import 'server-only';
import type { Owner } from '#lib/node/store/database.ts';
import type { UserRow } from '#lib/node/store/whole-user/rows.ts';
import { draftIdOf } from '#lib/sync/draft.ts';
import { missingCode } from '../../code/released-code.ts';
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

/** The code that does not stay in the row. */
async function otherCode(
  owner: Owner,
  own: UserRow<'ExerciseWork'>,
  incoming: UserRow<'ExerciseWork'>,
): Promise<readonly UserRow<'Draft'>[]> {
  if (own.draft === incoming.draft) return [];
  const { draft, draftedAt } = bothWorks(own, incoming).draft === own.draft ? incoming : own;
  const missing = await missingCode(owner, own.exerciseId, { source: draft, at: Number(draftedAt) });
  return missing.map(({ name, at, value }) => {
    const writer = `merged-${at}`;
    return { id: draftIdOf({ name, writer }), name, writer, at: new Date(at), value };
  });
}

export const exerciseWorkRule: Rule<UserRow<'ExerciseWork'>> = {
  same: ['exerciseId'],
  merged: bothWorks,
  drafts: otherCode,
};

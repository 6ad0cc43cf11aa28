// Merges two copies of one practice answer.
import 'server-only';
import type { UserRow } from '#lib/node/store/whole-user/rows.ts';
import type { Rule } from './rule.ts';

/** A reading by the site's model is no move, so it is counted apart. A template only gains its recalled words. */
function changesIn({ interview, blanks }: UserRow<'Attempt'>): number {
  const stored = JSON.parse(interview ?? 'null') as { version: number; readings?: readonly unknown[] } | null;
  return stored ? stored.version + (stored.readings?.length ?? 0) : Number('recalled' in JSON.parse(blanks)) - 1;
}

export const attemptRule: Rule<UserRow<'Attempt'>> = {
  same: ['createdAt', 'questionId', 'paragraph'],
  merged: (own, incoming) => (changesIn(incoming) > changesIn(own) ? { ...incoming, id: own.id } : own),
  quota: [2000, 'practice answers'],
};

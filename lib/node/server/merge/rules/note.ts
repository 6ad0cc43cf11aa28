// Merges two notes on one card or lesson.
import 'server-only';
import { maxJoinedNote, mergedNote } from '#lib/cards/note.ts';
import type { UserRow } from '#lib/node/store/whole-user/rows.ts';
import type { Context, Rule } from './rule.ts';

function hasLinesOf(one: string, other: string): boolean {
  const lines = new Set(one.split('\n'));
  return other.split('\n').every((line) => line === '' || lines.has(line));
}

/** A newer note that extends or shortens the other, or leaves out lines, is an edit of it. Others are joined. */
function joinedNote(own: UserRow<'Note'>, incoming: UserRow<'Note'>, { omit }: Context): UserRow<'Note'> {
  if (hasLinesOf(own.text, incoming.text)) return own;
  const isEdit =
    own.text.includes(incoming.text) || incoming.text.includes(own.text) || hasLinesOf(incoming.text, own.text);
  if (isEdit && own.changedAt > incoming.changedAt) return own;
  const text = mergedNote(own.text, { text: incoming.text, seen: [] });
  if (text.length <= maxJoinedNote) {
    return { about: own.about, text, changedAt: new Date(Math.max(+own.changedAt, +incoming.changedAt)) };
  }
  omit('Note too long to join with yours', incoming.text);
  return own;
}

export const noteRule: Rule<UserRow<'Note'>> = { same: ['about'], merged: joinedNote };

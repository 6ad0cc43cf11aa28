// Merges two notes on one card or lesson.
import 'server-only';
import { shortened } from '#lib/cards/import.ts';
import { joinedTexts, maxJoinedNote, noteTooLong } from '#lib/cards/note.ts';
import type { UserRow } from '#lib/node/store/whole-user/rows.ts';
import type { Context, Rule } from './rule.ts';

/** Neither note knows the other, so neither counts as an edit of it. */
function joinedNote(own: UserRow<'Note'>, incoming: UserRow<'Note'>, { omit }: Context): UserRow<'Note'> {
  const text = joinedTexts(own.text, incoming.text);
  if (text === own.text) return own;
  if (text.length <= maxJoinedNote) {
    return { about: own.about, text, changedAt: new Date(Math.max(+own.changedAt, +incoming.changedAt)) };
  }
  omit(noteTooLong, shortened(incoming.text), [incoming.text]);
  return own;
}

export const noteRule: Rule<UserRow<'Note'>> = { same: ['about'], merged: joinedNote };

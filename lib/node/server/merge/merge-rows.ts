// Merges all but cards: for each table, when two rows are the same thing, and what becomes of the two.
import 'server-only';
import { isDeepStrictEqual } from 'node:util';
import { type Depth, depths, isOwnId } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { overLimit, shortened } from '#lib/cards/import.ts';
import type { RowTable } from '#lib/node/data-file/parts.ts';
import type { Owner } from '#lib/node/store/database.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import { countRows, findRows, saveRows, type UserRow } from '#lib/node/store/whole-user/rows.ts';
import { supersedes } from '#lib/sync/draft.ts';
import { timeOfReading } from '../lessons/reading.ts';
import { countChanges, isWriting, type Merge } from './merge.ts';
import { ownCardsAmong } from './merge-cards.ts';
import { attemptRule } from './rules/attempt.ts';
import { eveningRule } from './rules/evening.ts';
import { exerciseWorkRule } from './rules/exercise-work.ts';
import { noteRule } from './rules/note.ts';
import type { Context, Rule } from './rules/rule.ts';

const keepOwn = <Of>(own: Of): Of => own;

function newerPlan(own: UserRow<'Plan'>, incoming: UserRow<'Plan'>, { omit }: Context): UserRow<'Plan'> {
  if (incoming.changedAt < own.changedAt) omit('Plan that is newer here', '', []);
  return incoming.changedAt > own.changedAt ? incoming : own;
}

function bothReadings(
  own: UserRow<'LessonRead'>,
  incoming: UserRow<'LessonRead'>,
  context: Context,
): UserRow<'LessonRead'> {
  const levelOf = ({ level }: UserRow<'LessonRead'>): Depth => depths.find((depth) => depth === level) ?? context.level;
  const level = incoming.level && isBeyond(levelOf(incoming), levelOf(own)) ? incoming.level : own.level;
  return { slug: own.slug, level, at: new Date(timeOfReading(own.slug, +own.at, +incoming.at)) };
}

function betterResult(
  { levelId, best, at }: UserRow<'LevelResult'>,
  incoming: UserRow<'LevelResult'>,
): UserRow<'LevelResult'> {
  return { levelId, best: Math.min(best, incoming.best), at };
}

const rules: { readonly [Name in RowTable]: Rule<UserRow<Name>> } = {
  Plan: { same: [], merged: newerPlan },
  Evening: eveningRule,
  LessonRead: { same: ['slug'], merged: bothReadings },
  Note: noteRule,
  QuizAnswer: { same: ['at', 'quizId', 'given'], merged: keepOwn, quota: [10_000, 'quiz answers'] },
  Prediction: { same: ['at', 'demoId', 'question', 'given'], merged: keepOwn, quota: [5000, 'predictions'] },
  Draft: { same: ['id'], merged: (own, incoming) => (supersedes(incoming, own) ? incoming : own) },
  LevelResult: { same: ['levelId'], merged: betterResult },
  ExerciseWork: exerciseWorkRule,
  Attempt: attemptRule,
};

/** A note on an own card goes only where its card went. */
async function withSubjects(owner: Owner, notes: readonly UserRow<'Note'>[], merge: Merge): Promise<UserRow<'Note'>[]> {
  const cardOf = ({ about }: UserRow<'Note'>): string => about.replace(/^card:/, '');
  const known = await ownCardsAmong(owner, notes.map(cardOf), merge);
  return notes.filter((note) => {
    const hasSubject = !isOwnId(cardOf(note)) || known.has(cardOf(note));
    if (!hasSubject) merge.omit('Note on a card that is not here', shortened(note.text), [note.text]);
    return hasSubject;
  });
}

export async function mergeRows<Name extends RowTable>(
  owner: Owner,
  table: Name,
  given: readonly UserRow<Name>[],
  merge: Merge,
): Promise<void> {
  const { same, merged, drafts, quota }: Rule<UserRow<Name>> = rules[table];
  const rows = table === 'Note' ? ((await withSubjects(owner, given as never, merge)) as never) : given;
  const keyOf = (row: UserRow<Name>): string => JSON.stringify(same.map((column) => row[column]));
  const [first] = same;
  const stored = await findRows(owner, table, first && [first, rows.map((row) => row[first])]);
  const here = new Map(stored.map((row) => [keyOf(row), row]));
  const context: Context = {
    isGuest: !merge.hasQuotas,
    level: await findDepth(owner),
    omit: merge.omit,
  };
  // A preview has not stored what it counted so far.
  const unstored = isWriting(owner) ? 0 : (merge.changes[table] ?? 0);
  let room =
    quota && merge.hasQuotas ? quota[0] - unstored - (await countRows(owner, table)) : Number.POSITIVE_INFINITY;
  const changed = new Map<string, UserRow<Name>>();
  for (const row of rows) {
    const key = keyOf(row);
    const own = changed.get(key) ?? here.get(key);
    if (!own && quota && room <= 0) {
      merge.omit(overLimit(...quota), '', []);
      continue;
    }
    if (!own) room -= 1;
    if (own && drafts) await mergeRows(owner, 'Draft', await drafts(owner, own, row), merge);
    const after = own ? merged(own, row, context) : row;
    if (!isDeepStrictEqual(after, own)) changed.set(key, after);
  }
  countChanges(merge, table, changed.size);
  if (isWriting(owner)) await saveRows(owner, table, [...changed.values()]);
}

// Reads and writes a learner's notes on cards and lessons.
import 'server-only';
import { longestJoinedNote, mergedNote, type NoteEdit, type Notes } from '#lib/cards/note.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { database } from '../db.ts';
import { reader } from '../reader.ts';
import { findCard } from './cards.ts';

/** All notes, or only those about the given things. */
export async function notesOf(userId: string, abouts?: readonly string[]): Promise<Notes> {
  const only = abouts ? 'AND about IN (SELECT value FROM json_each(:abouts))' : '';
  const sql = `SELECT about, text FROM Note WHERE userId = :userId ${only}`;
  return Object.fromEntries((await reader())<[string, string]>(sql, { userId, abouts: JSON.stringify(abouts ?? []) }));
}

/** Whether `about` names a lesson, a card of the course or one of this learner's own. */
export async function canHaveNote(userId: string | undefined, about: string): Promise<boolean> {
  const [, kind, id = ''] = /^(card|lesson):(.+)$/.exec(about) ?? [];
  return Boolean(kind === 'lesson' ? lessonBySlug(id) : findCard(await reader(), userId ?? '', id));
}

type NoteResult = { readonly kind: 'saved'; readonly text: string } | { readonly kind: 'too-long' };

/** An empty note is deleted. */
export async function storeNote(userId: string, about: string, edit: NoteEdit, now: number): Promise<NoteResult> {
  const key = { userId, about };
  const where = { userId_about: key };
  return (await database()).$transaction(async (db): Promise<NoteResult> => {
    const text = mergedNote((await db.note.findUnique({ where }))?.text ?? '', edit);
    if (text.length > longestJoinedNote) return { kind: 'too-long' };
    const row = { text, changedAt: new Date(now) };
    if (text.trim() === '') await db.note.deleteMany({ where: key });
    else await db.note.upsert({ where, create: { ...key, ...row }, update: row });
    return { kind: 'saved', text };
  });
}

// Notes on removed lessons show with their chapter. Runs on a real database.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { aboutLesson } from '#lib/cards/note.ts';
import { formerSlugs, removedLessons, slugNow } from '#lib/node/course/moved.ts';
import { findNotes } from '#lib/node/store/notes.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { findNote, shownNotes, storeNote } from './notes.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const joined = 'On choosing.\n\nOn five locks.';

async function learnerWithNotes(): Promise<string> {
  const user = await site.newUser();
  await storeNote(user, 'lesson:trade-offs', { text: 'On choosing.', seen: [''] }, 1);
  await storeNote(user, 'lesson:options', { text: 'On five locks.', seen: [''] }, 2);
  return user;
}

test('a lesson shows the notes on the removed lessons that lead to it, also offline', async () => {
  const user = await learnerWithNotes();
  expect(await findNote(user, 'lesson:trade-offs')).toBe(joined);
  expect((await shownNotes(user))['lesson:trade-offs']).toBe(joined);
  expect(await findNote(user, 'lesson:redis')).toBe('');
});

test.each([
  ['replaces what it has seen', { text: 'Shorter.', seen: [joined] }, { 'lesson:trade-offs': 'Shorter.' }],
  ['can delete them all', { text: '', seen: [joined] }, {}],
  ['keeps what it has not seen', { text: '', seen: ['On choosing.'] }, { 'lesson:trade-offs': 'On five locks.' }],
])('an edit %s', async (_, edit, stored) => {
  const user = await learnerWithNotes();
  await storeNote(user, 'lesson:trade-offs', edit, 3);
  expect(await findNotes(user)).toEqual(stored);
});

test('the notes on several removed lessons all show, and survive an edit and a late one', {
  tags: 'slow',
}, async () => {
  const slugs = [...new Set(removedLessons().map(slugNow))].filter((slug) => formerSlugs(slug).length > 1);
  expect(slugs).not.toEqual([]);
  for (const slug of slugs) {
    const user = await site.newUser();
    const abouts = [slug, ...formerSlugs(slug)].map(aboutLesson);
    for (const about of abouts) await storeNote(user, about, { text: `On ${about}.`, seen: [''] }, 1);
    const all = abouts.map((about) => `On ${about}.`).join('\n\n');
    expect([await findNote(user, abouts[0]), (await shownNotes(user))[abouts[0]]]).toEqual([all, all]);
    await storeNote(user, abouts[0], { text: `${all} More.`, seen: [all] }, 2);
    await storeNote(user, abouts[1], { text: 'Written offline.', seen: [`On ${abouts[1]}.`] }, 3);
    expect(await findNote(user, abouts[0])).toBe(`${all} More.\n\nWritten offline.`);
  }
});

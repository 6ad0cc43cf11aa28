// What a learner said to a chapter's question before reading it. It is stored with the evening, whatever its steps are.
import 'server-only';
import * as z from 'zod';
import { chapterNow } from '#content/path.ts';
import { isDate } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { attributes, elements } from '#lib/node/course/mdx/mdx.ts';
import { storable } from '#lib/node/storable.ts';
import { transact } from '#lib/node/store/database.ts';
import { findEvening, saveEvening, textsFor } from '#lib/node/store/evenings.ts';
import { maxFirstTry } from '#lib/plan/shown.ts';
import { action } from '../session/action.ts';
import { mayAddEvening } from './evenings.ts';

/** For one evening. It leaves room for the tries of a guest who joins. */
const maxTries = 40;

const input = z.strictObject({
  date: z.string().refine(isDate),
  slug: z.string().min(1).max(80),
  text: z.string().max(maxFirstTry).transform(storable).pipe(z.string().trim().min(1)),
});

/** Each different sentence is kept. One of the lesson's own answers only stands in for a missing sentence. */
export const saveFirstTry = action(
  input,
  (viewer, { date, slug, text }) =>
    transact(viewer.id, async (tx) => {
      const lesson = lessonBySlug(chapterNow(slug));
      const evening = await findEvening(tx, date);
      if (!lesson || !(evening || (await mayAddEvening(tx)))) return { kind: 'no-such-step' as const };
      const { steps = [], tries = [] } = evening ?? {};
      const texts = textsFor(tries, slug);
      const isChosen = elements(lesson.tree, 'Way').some((way) => attributes(way).says === text);
      if (isChosen ? texts.length > 0 : texts.includes(text)) return { kind: 'saved' as const };
      if (tries.length >= maxTries) return { kind: 'too-many' as const };
      await saveEvening(tx, date, steps, Date.now(), [{ slug, text }]);
      return { kind: 'saved' as const };
    }),
  (_, who) => (who ? null : ({ kind: 'no-such-step' } as const)),
);

// Reads content/moved.yaml: where the text of a released lesson, heading, card or question is now.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { allLessons, lessonBySlug, parseOrThrow, perCourse } from './lessons.ts';
import { parseYamlOnce } from './mdx/parse-once.ts';
import { allRetired } from './retired.ts';

/** A place in a lesson. The anchor of its top is `intro`. */
export type LessonPlace = { readonly slug: string; readonly anchor: string };
export type MovedText = { readonly from: LessonPlace; readonly to: LessonPlace };

const file = 'content/moved.yaml';
const tableSchema = z.record(z.string(), z.record(z.string(), z.string().regex(/^[a-z0-9-]+#[a-z0-9-]+$/)));

const table = perCourse((): ReadonlyMap<string, string> => {
  const lessons = parseOrThrow(
    tableSchema,
    parseYamlOnce(readFileSync(path.join(process.cwd(), 'content', 'moved.yaml'), 'utf8')),
    file,
  );
  return new Map(
    Object.entries(lessons).flatMap(([slug, anchors]) =>
      Object.entries(anchors).map(([anchor, now]) => [`${slug}#${anchor}`, now]),
    ),
  );
});

/** A retired card or question follows its former heading, unless the table gives it a place of its own. */
const nextPlaces = perCourse(
  (): ReadonlyMap<string, string> =>
    new Map([
      ...allRetired().map(({ id, slug, anchor }) => [`${slug}#${id}`, `${slug}#${anchor}`] as const),
      ...table(),
    ]),
);

function placeAt(address: string): LessonPlace {
  const [slug, anchor] = address.split('#') as [string, string];
  return { slug, anchor };
}

/** Where this text is now, also after several moves. A place that the table does not list comes back unchanged. */
export function placeNow(slug: string, anchor = 'intro'): LessonPlace {
  const trail = [`${slug}#${anchor}`];
  const places = nextPlaces();
  for (let next = places.get(trail[0]!); next; next = places.get(next)) {
    if (trail.includes(next)) throw new Error(`${file}: ${next} leads back to itself`);
    trail.push(next);
  }
  return trail.length === 1 ? { slug, anchor } : placeAt(trail.at(-1)!);
}

/** The lesson itself, or for a removed one, the lesson that took its place. */
export const slugNow = (slug: string): string => (lessonBySlug(slug) ? slug : placeNow(slug).slug);

export const allMoves = perCourse((): readonly MovedText[] =>
  [...table().keys()].map(placeAt).map((from) => ({ from, to: placeNow(from.slug, from.anchor) })),
);

/** The slugs of released lessons that have no file any more. */
export const removedLessons = perCourse((): readonly string[] =>
  allMoves().flatMap(({ from }) => (from.anchor === 'intro' && !lessonBySlug(from.slug) ? from.slug : [])),
);

/** The removed lessons whose addresses lead to this one. */
export const formerSlugs = (slug: string): readonly string[] =>
  removedLessons().filter((removed) => slugNow(removed) === slug);

/** Whether this is a lesson, or was one. */
export const isKnownLesson = (slug: string): boolean => lessonBySlug(slugNow(slug)) !== undefined;

export const addressOf = ({ slug, anchor }: LessonPlace): string =>
  `/lessons/${slug}${anchor === 'intro' ? '' : `#${anchor}`}`;

/** Where a removed lesson redirects to. An anchor would replace the reader's own, so the query names the section. */
export const redirectOf = (slug: string): string => addressOf(placeNow(slug)).replace('#', '?section=');

/** A card or question starts out in the lesson whose slug starts its id. The table lists any other former home. */
const exerciseMoves = perCourse((): readonly MovedText[] => {
  const slugs = [...allLessons().map(({ slug }) => slug), ...removedLessons()].sort((a, b) => b.length - a.length);
  const homeOf = (id: string): string | undefined => slugs.find((one) => id.startsWith(`${one}-`));
  const moved = allLessons().flatMap(({ slug, cards, quizzes }) =>
    [...cards, ...quizzes].flatMap(({ id: anchor }) => {
      const home = homeOf(anchor) ?? slug;
      return home === slug ? [] : { from: { slug: home, anchor }, to: { slug, anchor } };
    }),
  );
  const retired = allRetired().flatMap(({ id, slug }) =>
    [...new Set([homeOf(id) ?? slug, slug])].map((home) => ({
      from: { slug: home, anchor: id },
      to: placeNow(slug, id),
    })),
  );
  return [...moved, ...retired];
});

/** The former anchors that arrive on this lesson's page and must be sent on, each with the place of its text. */
export function forwardsOn(slug: string): readonly MovedText[] {
  return [...allMoves(), ...exerciseMoves()].filter(
    ({ from, to }) =>
      from.anchor !== 'intro' && slugNow(from.slug) === slug && !(to.slug === slug && to.anchor === from.anchor),
  );
}

/** For the cards and questions of removed lessons: the slugs of those lessons, by id. */
export const removedHomes = perCourse((): ReadonlyMap<string, readonly string[]> => {
  const removed = removedLessons();
  const moves = [...allMoves(), ...exerciseMoves()].filter(({ from }) => removed.includes(from.slug));
  const homes = new Map<string, readonly string[]>();
  for (const { from } of moves) homes.set(from.anchor, [...(homes.get(from.anchor) ?? []), from.slug]);
  return homes;
});

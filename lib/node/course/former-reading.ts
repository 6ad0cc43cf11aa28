// What a learner's reading counts for, now that some of its text stands in other lessons.
import { chapterNow, mainLessons, promotedToCores, removedChapters } from '#content/path.ts';
import { closingQuiz, intro, passageKey } from '#lib/plan/types.ts';
import { lessonBySlug, passageOf, perCourse } from './lessons.ts';
import { allMoves, type LessonPlace, placeNow } from './moved.ts';
import { neededForCore, passageAt } from './path.ts';
import { allIdeas } from './practice/ideas.ts';

/** Sections of cores that no earlier lesson had. They alone are no reason to read a core again. */
const whollyNew = [
  'seat-14a#taking-the-money',
  'sql#a-transaction-is-not-enough',
  'idempotency#intro',
  'sagas#what-a-saga-gives-up',
  'scale#intro',
];

/** Sections that a core gained when its text was lengthened or split. A reader of all its others has read that core. */
const addedToCores = [
  'fencing#would-a-better-lock-help',
  'fencing#claiming-a-job-from-a-table',
  'scale#why-the-whole-shop-goes-down',
  'scale#the-sale-itself',
  'redlock-debate#in-30-seconds',
  'trade-offs#in-30-seconds',
  'common-mistakes#in-30-seconds',
];

/** The sections of removed chapters that stand whole in another. The others were summaries of what is there. */
const handedOn = [
  'redlock#one-lock-granted-twice',
  'redlock#a-lock-forgets',
  'redlock#one-row-for-each-run',
  'decide#four-questions-in-this-order',
  'decide#the-api-and-the-data',
  'decide#how-to-say-it-in-the-interview',
];

/** What a stored step deals in place of a section that has left its chapter, so that it still finishes the chapter. */
const dealtInstead: Readonly<Record<string, readonly string[]>> = {
  'trade-offs#design-your-own-lock-service': ['the-holder-pauses', 'in-30-seconds'],
};

/** Older plans skipped the section of an idea that the placement test showed. These ideas had another one then. */
const formerSections: Readonly<Record<string, string>> = {
  'lost-update': 'seat-14a#the-race-in-four-steps',
  lease: 'redis#too-short-or-too-long',
};

/** Links to a lesson's top, its quiz or a question must lead somewhere, but those did not teach that place. */
const teachNothingElse = [intro, closingQuiz, 'redis-quiz-two-locks'];

/** The passage that teaches today what this one taught. */
export function passageNow(slug: string, anchor: string): LessonPlace | undefined {
  const heir = removedChapters.get(slug);
  if (heir && anchor === intro) return { slug: heir, anchor };
  const place = placeNow(slug, anchor);
  const lesson = lessonBySlug(place.slug);
  const passage = lesson && passageOf(lesson, place.anchor);
  if (!passage || (place.slug !== slug && teachNothingElse.includes(anchor))) return undefined;
  return { slug: place.slug, anchor: passage.anchor };
}

/** The anchors that a lesson had, and has no longer. */
export const formerAnchors = (slug: string): readonly string[] =>
  allMoves().flatMap(({ from }) => (from.slug === slug ? from.anchor : []));

/** The keys of today's passages for these anchors of a lesson. */
const keysNow = (slug: string, anchors: readonly string[]): readonly string[] =>
  anchors.flatMap((anchor) => passageNow(slug, anchor) ?? []).map((place) => passageKey(place.slug, place.anchor));

/** The keys of the sections without which a core can count as read, for the sake of an earlier release's readers. */
export const creditedKeys = perCourse(
  (): ReadonlySet<string> =>
    new Set([
      ...addedToCores,
      ...promotedToCores,
      ...mainLessons.flatMap((slug) => keysNow(slug, formerAnchors(slug)).filter((key) => !key.startsWith(`${slug}#`))),
    ]),
);

type Reading = { readonly slug: string; readonly anchors: readonly string[] };

const keysOf = (readings: readonly Reading[]): readonly string[] =>
  readings.flatMap(({ slug, anchors }) => keysNow(slug, anchors));

/** A passage that stayed in its lesson, perhaps under another heading, or that a removed chapter has handed on. */
const keptKeysOf = (readings: readonly Reading[]): readonly string[] =>
  readings.flatMap(({ slug, anchors }) =>
    removedChapters.has(slug)
      ? keysNow(
          slug,
          anchors.filter((anchor) => handedOn.includes(passageKey(slug, anchor))),
        )
      : keysNow(slug, anchors).filter((key) => key.startsWith(`${slug}#`)),
  );

/**
 * The keys of the passages that count as read, for the `whole` lessons and the `parts` that a learner has read. Text
 * that came from another lesson counts in a chapter only if it completes the core, because it was often a mere summary.
 * `ideas` are those that the placement test showed.
 */
export function creditFor(
  whole: readonly Reading[],
  parts: readonly Reading[],
  ideas: ReadonlySet<string> | null,
): Set<string> {
  const moved = whole.map(({ slug }) => ({ slug, anchors: formerAnchors(slug) }));
  const removed = moved.filter(({ slug }) => !lessonBySlug(slug));
  const kept = keptKeysOf([...whole, ...parts, ...removed]);
  const elsewhere = keysOf([...parts, ...removed]).filter((key) => !kept.includes(key));
  // Nothing tells whether a lesson that still exists was read before its text moved.
  const perhaps = keysOf(moved);
  const known = allIdeas().flatMap(({ id, section }) =>
    ideas?.has(id) ? passageAt(formerSections[id] ?? section).key : [],
  );
  const read = new Set([...kept, ...elsewhere]);
  for (const slug of mainLessons) {
    const core = neededForCore(slug);
    const own = parts.filter((part) => part.slug === slug);
    const earlier = [...elsewhere, ...(own.length > 0 ? perhaps : [])].filter((key) => core.includes(key));
    const isOld =
      earlier.length > 0 || own.some(({ anchors }) => formerAnchors(slug).some((one) => anchors.includes(one)));
    const covered = new Set([...kept, ...addedToCores, ...(isOld ? [...earlier, ...known, ...whollyNew] : [])]);
    if (core.every((key) => covered.has(key))) for (const key of core) read.add(key);
    else for (const key of elsewhere) if (key.startsWith(`${slug}#`)) read.delete(key);
  }
  return read;
}

/**
 * What a planned step shows today: its own lesson if that kept any of its sections, else the lesson of the first. A
 * removed chapter goes on in the one that took its place.
 */
export function readingNow(slug: string, anchors: readonly string[]): { slug: string; passages: readonly string[] } {
  const places = anchors
    .flatMap((anchor) => dealtInstead[passageKey(slug, anchor)] ?? anchor)
    .flatMap((anchor) => passageNow(slug, anchor) ?? []);
  const sections = places.filter(({ anchor }) => anchor !== intro);
  const first = sections.find((place) => place.slug === chapterNow(slug)) ?? sections[0] ?? placeNow(slug);
  const isShown = (anchor: string): boolean =>
    [first, ...places].some((place) => place.slug === first.slug && place.anchor === anchor);
  // What a removed chapter has handed on now leans on the core around it.
  const needsCore = removedChapters.has(slug) && anchors.includes(intro);
  const passages = (lessonBySlug(first.slug)?.passages ?? []).flatMap(({ anchor, mark }) =>
    isShown(anchor) || (needsCore && mark === 'core') ? anchor : [],
  );
  return { slug: first.slug, passages };
}

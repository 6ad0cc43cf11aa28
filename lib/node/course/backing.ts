// What supports a card: its sources, a run that shows it, and cards that are easily confused with it. Computed on the
// server, since the confusable cards may belong to other lessons.
import { scenarioById } from '#content/scenarios/index.ts';
import { sourceByKey, sourceName } from '#content/sources.ts';
import type { Backing, BackingLink } from '#lib/cards/backing.ts';
import type { Card } from '#lib/cards/card.ts';
import type { Lesson } from './lessons.ts';
import { pictureOf } from './pictures.ts';

type LessonOfCards = Pick<Lesson, 'slug' | 'title' | 'headings' | 'cards' | 'runs'>;

const maxConfused = 3;
const commonHeadings = ['One fact changes', 'Check yourself'];

/** `from` is the lesson whose page shows the card. Links within it need no address of a page. */
export function backingOf(card: Card, lessons: readonly LessonOfCards[], from?: string): Backing {
  const others = lessons.flatMap((lesson) =>
    lesson.cards
      .filter(({ id, contrast }) => card.contrast !== undefined && contrast === card.contrast && id !== card.id)
      .map((other) => paragraphOf(other, lesson, card, from)),
  );
  const confused = others.filter(({ words }, at) => others.findIndex((one) => one.words === words) === at);
  const own = lessons.find(({ slug }) => slug === card.lesson);
  // The page of its lesson shows the runs anyway. The card of a missed point has no place in the lesson, so no run is
  // beside it.
  const run = from === undefined && card.demo === undefined && !card.practice && own ? runBeside(card, own) : undefined;
  const backing = { sources: card.cites.map(sourceLink), confused: confused.slice(0, maxConfused) };
  if (card.picture !== undefined) return { ...backing, picture: pictureOf(card.picture) };
  return run ? { ...backing, run } : backing;
}

function runBeside(card: Card, { runs }: LessonOfCards): Backing['run'] {
  const inSection = runs.find(({ heading }) => heading === card.heading);
  const scenario = scenarioById(inSection?.demo ?? '');
  if (!scenario) return undefined;
  return { words: scenario.title, href: `/demos/${scenario.id}` };
}

export function sourceLink(key: string): BackingLink {
  const source = sourceByKey(key);
  if (!source) throw new Error(`no source is called "${key}"`);
  return { words: sourceName(source), href: source.url ?? `/sources#source-${key}` };
}

/**
 * Named by its lesson, and in the same lesson by its heading. Its question names it where the heading would say
 * nothing: the card's own heading, or one that every lesson has.
 */
function paragraphOf(other: Card, lesson: LessonOfCards, card: Card, from: string | undefined): BackingLink {
  const page = lesson.slug === from ? '' : `/lessons/${lesson.slug}`;
  const sameLesson = other.lesson === card.lesson;
  const heading = lesson.headings.find(
    ({ anchor, text }) => anchor === other.heading && !commonHeadings.includes(text),
  );
  const href = `${page}#${heading?.anchor ?? other.id}`;
  if (!sameLesson) return { words: lesson.title, href };
  if (heading && other.heading !== card.heading) return { words: heading.text, href };
  return { words: other.question, href: `${page}#${other.id}` };
}

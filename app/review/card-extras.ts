// What a review shows beside its cards.
import { type Backing, backingOf } from '#components/cards/backing.ts';
import type { SessionProps } from '#components/review/session-props.ts';
import { facesOf } from '#lib/node/content/card-faces.ts';
import { leechParagraphs } from '#lib/node/content/card-paragraph.ts';
import { allLessons } from '#lib/node/content/lessons.ts';
import { notesOf } from '#lib/node/server/own/notes.ts';
import { reader } from '#lib/node/server/reader.ts';
import { weightsOf } from '#lib/node/server/rule-change.ts';
import type { Card } from '#lib/study/card.ts';
import { aboutCard } from '#lib/study/note.ts';

/** Finding a backing reads every card of the course. */
const backings = new WeakMap<Card, Backing>();

function backingFor(card: Card): Backing {
  const backing = backings.get(card) ?? backingOf(card, allLessons());
  backings.set(card, backing);
  return backing;
}

type Extras = Required<Pick<SessionProps, 'backings' | 'faces' | 'lessonTitles' | 'paragraphs' | 'notes' | 'weights'>>;

export async function extrasOf(userId: string, queued: SessionProps['cards']): Promise<Extras> {
  const cards = queued.map(({ card }) => card);
  const abouts = cards.map(({ id }) => aboutCard(id));
  return {
    backings: Object.fromEntries(cards.map((card) => [card.id, backingFor(card)])),
    faces: facesOf(cards),
    lessonTitles: Object.fromEntries(allLessons().map(({ slug, title }) => [slug, title])),
    paragraphs: leechParagraphs(queued),
    notes: await notesOf(userId, abouts),
    weights: weightsOf(await reader(), userId),
  };
}

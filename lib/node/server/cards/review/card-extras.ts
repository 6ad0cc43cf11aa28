// What a review shows beside its cards.
import 'server-only';
import type { Backing } from '#lib/cards/backing.ts';
import type { Card } from '#lib/cards/card.ts';
import { aboutCard } from '#lib/cards/note.ts';
import type { SessionProps } from '#lib/cards/review/session-props.ts';
import { perObject } from '#lib/memo.ts';
import { backingOf } from '#lib/node/course/backing.ts';
import { facesOf } from '#lib/node/course/card-faces.ts';
import { leechParagraphs } from '#lib/node/course/card-paragraph.ts';
import { allLessons, lessonTitles } from '#lib/node/course/lessons.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import { findNotes } from '#lib/node/store/notes.ts';

/** Finding a backing reads every card of the course, and a review needs one for each of its cards. */
const backingFor = perObject((card: Card): Backing => backingOf(card, allLessons()));

export const backingsOf = (cards: readonly Card[]): Record<string, Backing> =>
  Object.fromEntries(cards.map((card) => [card.id, backingFor(card)]));

type Extras = Required<Pick<SessionProps, 'backings' | 'faces' | 'lessonTitles' | 'paragraphs' | 'notes' | 'weights'>>;

export async function loadExtras(userId: string, queued: SessionProps['cards']): Promise<Extras> {
  const cards = queued.map(({ card }) => card);
  const abouts = cards.map(({ id }) => aboutCard(id));
  return {
    backings: backingsOf(cards),
    faces: facesOf(cards),
    lessonTitles: lessonTitles(),
    paragraphs: leechParagraphs(queued),
    notes: await findNotes(userId, abouts),
    weights: await findWeights(userId),
  };
}

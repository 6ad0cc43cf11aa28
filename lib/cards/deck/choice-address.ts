// A choice of cards in the address, `?lesson=fencing&state=soon&q=token`, shared by the list of the deck and the
// review. Anyone can write an address by hand, so every value has limits, and a value that cannot be used gives a
// message.
import { type Query, withQuery } from '#lib/query.ts';
import { cardKinds, depths } from '../card.ts';
import { maxTag } from '../own-card.ts';
import { type CardChoice, origins, states } from './choice.ts';

export type ChoiceInAddress =
  | { readonly kind: 'nothing' }
  /** `isDrill`: the address names only a lesson, and so asks for its cards whether it was read or not. */
  | { readonly kind: 'choice'; readonly choice: CardChoice; readonly isDrill?: true }
  | { readonly kind: 'bad'; readonly why: string };

/** The longest search text. */
export const maxLetters = 100;

const keys = ['q', 'lesson', 'kind', 'depth', 'tag', 'state', 'of'] as const;
type Key = (typeof keys)[number];

/** An empty field of a form is no choice. `of=all` alone chooses the whole deck. */
export function askedIn(query: Query, isLesson: (slug: string) => boolean): ChoiceInAddress {
  const given = keys.filter((key) => query[key] !== undefined);
  if (given.length === 0) return { kind: 'nothing' };
  if (given.some((key) => typeof query[key] !== 'string')) return bad('The link contains a setting twice.');
  const value = (key: Key) => String(query[key] ?? '').trim() || undefined;
  const words = value('q');
  const lesson = value('lesson');
  const tag = value('tag');
  const kind = cardKinds.find((one) => one === value('kind'));
  const depth = depths.find((one) => one === value('depth'));
  const state = states.find((one) => one === value('state'));
  const of = origins.find((one) => one === value('of'));
  if (words && words.length > maxLetters)
    return bad(`The search text in the link has more than ${maxLetters} characters.`);
  if (lesson && !isLesson(lesson)) return bad('The topic in the link does not exist.');
  if (value('kind') && !kind) return bad('The kind of card in the link does not exist.');
  if (value('depth') && !depth) return bad(`The level in the link must be one of ${depths.join(', ')}.`);
  if (tag && tag.length > maxTag) return bad('The tag in the link does not exist.');
  if (value('state') && !state) return bad('The status in the link does not exist.');
  if (value('of') && !of && value('of') !== 'all') return bad('The link cannot be read.');
  const choice = { words, lesson, kind, depth, tag, state, of };
  if (lesson && given.length === 1) return { kind: 'choice', choice, isDrill: true };
  const limits = Object.values(choice).some((limit) => limit !== undefined);
  return limits || value('of') ? { kind: 'choice', choice } : { kind: 'nothing' };
}

const queryOf = ({ words, lesson, kind, depth, tag, state, of }: CardChoice) => ({
  q: words,
  lesson,
  kind,
  depth,
  tag,
  state,
  of,
});

/** The address of the list with these cards. */
export const listAddress = (choice: CardChoice, page?: number): string =>
  withQuery('/review/deck', { ...queryOf(choice), page });

/** The address of a review of these cards. Plain /review has only what is due, so the whole deck needs `of=all`. */
export function studyAddress(choice: CardChoice): string {
  const isWhole = Object.values(choice).every((value) => value === undefined);
  return withQuery('/review', isWhole ? { of: 'all' } : queryOf(choice));
}

/** The review of exactly the cards that the list shows, which a drill would add to. */
export const listedStudyAddress = (choice: CardChoice): string =>
  choice.lesson ? withQuery('/review', { ...queryOf(choice), of: choice.of ?? 'all' }) : studyAddress(choice);

function bad(why: string): ChoiceInAddress {
  return { kind: 'bad', why };
}

// Describes a selection of cards, as part of a sentence.
import type { CardKind } from '../card.ts';
import { cardKindWords } from '../card-kind.ts';
import type { CardChoice, StateFilter } from './choice.ts';

/** What a card of this kind asks. */
export const kindName = (kind: CardKind) => cardKindWords({ kind, depth: 'mid' });

/** As the deck's filter lists them. */
export const stateNames: Readonly<Record<StateFilter, string>> = {
  new: 'New',
  learning: 'Still learning',
  due: 'Learned, and due again',
  soon: 'Due in the next 3 days',
  later: 'Learned, and not yet due',
  missed: 'Mistakes',
  forgotten: 'Forgotten in the last 7 days',
  aside: 'Set aside',
  paused: 'Paused',
};

const stateWords: Readonly<Record<StateFilter, string>> = {
  new: 'new cards',
  learning: 'cards that you are learning',
  due: 'what is due again',
  soon: 'what is due in the next 3 days',
  later: 'what is not yet due',
  missed: 'your mistakes',
  forgotten: 'what you forgot in the last 7 days',
  aside: 'what you have set aside',
  paused: 'what you have paused',
};

const ownerWords = { own: 'your own cards', course: 'the course’s cards' } as const;

/** `what is due in the next 3 days, of “Fencing tokens”, kind “Fill the gap”, tag “redis”`. */
export function choiceWords({ words, kind, depth, tag, state, lesson, of }: CardChoice, lessonTitle?: string): string {
  const limits = [
    lesson === undefined ? '' : `from “${lessonTitle ?? lesson}”`,
    of === undefined || !state ? '' : of === 'own' ? 'only your own' : 'only the course’s',
    kind === undefined ? '' : `kind “${kindName(kind)}”`,
    depth === undefined ? '' : `level “${depth}”`,
    tag === undefined ? '' : `tag “${tag}”`,
    words === undefined ? '' : `with the words “${words}”`,
  ].filter((limit) => limit !== '');
  const cards = of ? ownerWords[of] : limits.length > 0 ? 'cards' : 'all your cards';
  const first = state ? stateWords[state] : cards;
  const [next, ...more] = limits;
  // “cards of this lesson”, but “what is due again, of this lesson”.
  const start = next === undefined ? first : `${first}${state || !lesson ? ', ' : ' '}${next}`;
  return [start, ...more].join(', ');
}

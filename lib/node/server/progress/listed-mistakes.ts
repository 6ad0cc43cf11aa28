// A learner's open mistakes as Progress lists them: each statement once, with the place that teaches it.
import 'server-only';
import type { Card } from '#lib/cards/card.ts';
import { cardAddress } from '#lib/cards/card-address.ts';
import { statementOf } from '#lib/cards/statement.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { statementOfMissed } from '#lib/node/course/misses/statement.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import type { ListedMistake } from '#lib/progress/listed-mistake.ts';

/** An own card can be long. The course's statements are all shorter, so none of them is cut. */
const maxLetters = 320;

function hrefOf({ id, lesson, heading, own }: Card): string {
  return own || !lessonBySlug(lesson) ? cardAddress(id) : `/lessons/${lesson}${heading ? `#${heading}` : ''}`;
}

/** A statement on a template's blank begins with the title of its question, which would make neighbours look alike. */
function partsOf(card: Card): Pick<ListedMistake, 'text' | 'about'> {
  const whole = statementOfMissed(card) ?? statementOf(card);
  const title = questionById(card.practice ?? '')?.title;
  const colon = title && whole.startsWith(title) ? whole.indexOf(': ', title.length) : -1;
  if (colon >= 0) return { text: whole.slice(colon + 2), about: whole.slice(0, colon) };
  return { text: whole.length > maxLetters ? `${whole.slice(0, maxLetters).trimEnd()}…` : whole, about: '' };
}

export function listedMistakesOf(cards: readonly Card[]): readonly ListedMistake[] {
  const byText = new Map<string, ListedMistake>();
  for (const card of cards) {
    const parts = partsOf(card);
    const before = byText.get(parts.text);
    byText.set(parts.text, { ...parts, href: hrefOf(card), ...before, count: (before?.count ?? 0) + 1 });
  }
  return [...byText.values()];
}

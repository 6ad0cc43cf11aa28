// A learner's open mistakes as Progress lists them: each statement once, with the place that teaches it.
import 'server-only';
import type { Card } from '#lib/cards/card.ts';
import { cardAddress } from '#lib/cards/card-address.ts';
import { statementOf } from '#lib/cards/statement.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { statementOfMissed } from '#lib/node/course/misses/statement.ts';

type ListedMistake = { readonly text: string; readonly href: string; readonly count: number };

/** An own card can be long. The course's statements are all shorter, so none of them is cut. */
const maxLetters = 320;

function hrefOf({ id, lesson, heading, own }: Card): string {
  return own || !lessonBySlug(lesson) ? cardAddress(id) : `/lessons/${lesson}${heading ? `#${heading}` : ''}`;
}

export function listedMistakesOf(cards: readonly Card[]): readonly ListedMistake[] {
  const byText = new Map<string, ListedMistake>();
  for (const card of cards) {
    const whole = statementOfMissed(card) ?? statementOf(card);
    const text = whole.length > maxLetters ? `${whole.slice(0, maxLetters).trimEnd()}…` : whole;
    const before = byText.get(text);
    byText.set(text, { text, href: before?.href ?? hrefOf(card), count: (before?.count ?? 0) + 1 });
  }
  return [...byText.values()];
}

// A card's text as the HTML fields of an Anki note. Text stays text: it cannot become a tag, a command of Anki or
// another field.
import type { Card } from '#lib/cards/card.ts';
import { joiner, makeGap } from '#lib/cards/gaps.ts';
import { htmlOf } from '#lib/cards/markdown.ts';
import { type CardSource, withSource } from '../round-trip.ts';

type CardText = Pick<Card, 'question' | 'answer' | 'own' | 'diagram'>;

const entity = (character: string): string => `&#${character.codePointAt(0)};`;
const plainHtml = (text: string): string => text.replace(/[&<>"]/g, entity).replaceAll('\n', '<br>');
const courseHtml = (text: string): string => plainHtml(text).replace(/`([^`]*)`/g, '<code>$1</code>');

const blank = '____';
export const isCloze = ({ own, question }: CardText): boolean =>
  own ? own.gap > 0 : question.split(blank).length === 2;

/** A fence or a list marker works only at the start of its line, so the markers of a gap move inside it. */
function withGapsInsideBlocks(markdown: string): string {
  return markdown
    .replace(/^(\{\{c[\d,]+::)(`{3,}[^`\n]*\n|(?:[-*+>]|\d{1,9}\.|#{1,6}) )/gm, '$2$1')
    .replace(/\}(?=\n`{3,}\}\})/g, `}${joiner}`)
    .replace(/(\n`{3,})((?:::[^\n}]*)?\}\})/g, '$2$1');
}

function sidesOf(card: CardText): readonly [front: string, back: string] {
  if (card.own) return [htmlOf(withGapsInsideBlocks(card.question)), htmlOf(card.answer)];
  const question = courseHtml(card.question);
  const answer = courseHtml(card.answer);
  const diagram = (side: 'question' | 'answer'): string =>
    card.diagram ? `<p><small>${plainHtml(card.diagram[side].text)}</small></p>` : '';
  if (!isCloze(card)) return [question + diagram('question'), answer + diagram('answer')];
  return [
    question.replace(blank, () => makeGap(answer, 0, answer.length).text) + diagram('question'),
    diagram('answer'),
  ];
}

/** Anki makes a card of a gap in any field of a note. */
const withoutGaps = (html: string): string => html.replace(/\{(?=\{c)/g, entity);

/** A control character separates fields, and square brackets play sounds or run LaTeX. */
function forAnki(html: string): string {
  return html
    .replace(/(?![\n\t])\p{Cc}/gu, ' ')
    .replace(/\[(?=sound:|anki:|type:|\/?(?:latex|\$\$?)\])/gi, entity)
    .replace(/<audio [^>]*src="\/api\/media\/([^"]+)"[^>]*><\/audio>/g, '[sound:$1]')
    .replaceAll(' src="/api/media/', ' src="');
}

/** Plain text, as it stands in a field. */
export const plainField = (text: string): string => forAnki(plainHtml(text));

/** `notes` has the learner's notes by the `ord` of their card. */
export const noteField = (notes: CardSource['notes']): string =>
  withoutGaps(plainField(Object.values(notes).join('\n\n')));

/** Front and Back. */
export function sideFields(card: CardText): readonly string[] {
  const [front, back] = sidesOf(card);
  return [isCloze(card) ? front : withoutGaps(front), withoutGaps(back)].map(forAnki);
}

/** Front, Back, Note and Source. */
export function fieldsOf(card: Card, notes: CardSource['notes']): readonly string[] {
  const shown = [...sideFields(card), noteField(notes)];
  const { question, answer, tags, lesson } = card;
  return withSource(shown, { front: question, back: answer, tags, lesson: lesson || null, notes });
}

/** Anki separates tags by spaces. The lesson is a tag too, so that the learner can study one at a time. */
export function tagsOf({ tags, lesson }: Card): string {
  const all = new Set([...tags, ...(lesson ? [`lesson::${lesson}`] : [])]);
  return ` ${[...all].map((tag) => tag.replace(/[\s\p{Cc}]+/gu, '_')).join(' ')} `;
}

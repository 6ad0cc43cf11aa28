// Finds what the learner changed in a note of our own export. Anki's editor writes the same text as other HTML, and
// the course may have changed since the export. Neither is an edit.
import { Parser } from 'htmlparser2';
import { maxSide } from '#lib/cards/own-card.ts';
import { allow } from '#lib/node/reading/cpu-budget.ts';
import { Skip, tooLong } from '#lib/node/reading/refusal.ts';
import { type CardSource, wasExportedAs } from '../round-trip.ts';
import { noteField, plainField, sideFields } from '../write/fields.ts';
import { markdownOf } from './html.ts';
import { maxHtml } from './template.ts';

const block = /^(div|p|li|tr|h\d|pre|blockquote)$/;

/** A note is plain text, so a link leaves its address, and a picture its name. */
function plainTextOf(html: string): string {
  const lines = [''];
  const add = (text: string): void => {
    lines[lines.length - 1] += text;
  };
  let link = '';
  new Parser({
    ontext: add,
    onopentag(name, { href = '', src }): void {
      allow('htmlElement');
      if (name === 'br' || (block.test(name) && lines.at(-1))) lines.push('');
      if (name === 'a') link = href;
      if (src) add(`[${src}]`);
    },
    onclosetag(name): void {
      if (name === 'a' && !lines.at(-1)!.endsWith(link)) add(` (${link})`);
      if (name === 'td' || name === 'th') add(' ');
      if (block.test(name) && lines.at(-1)) lines.push('');
    },
  }).end(html);
  return lines.join('\n');
}

const wordsOf = (text: string): string => text.normalize().replace(/\s+/g, ' ').trim();

/** A side of a course card, with the entities that every release has written. */
const withOurEntities = (html: string): string =>
  html.replace(/<br>$/, '').replace(/(?<=^|>)[^<]+/g, (text) => plainField(plainTextOf(text)));

function hasSameSides(sides: readonly string[], fields: readonly string[], source: CardSource): boolean {
  const note = noteField(source.notes);
  if ([sides, sides.map(withOurEntities)].some((shown) => wasExportedAs(fields, [...shown, note]))) return true;
  const read = (html: string): string => markdownOf(html.normalize(), 'answer', (name) => name);
  const exported = sideFields({ question: source.front, answer: source.back, own: { gap: 0 } });
  return exported.every((html, at) => read(html) === read(sides[at]!));
}

type Edits = {
  readonly areSidesEdited: boolean;
  /** The text of the Note field, if it was changed. */
  readonly note: string | null;
};

/** `shown` has the Front, Back and Note among the `fields`. */
export function editsIn(shown: readonly string[], fields: readonly string[], source: CardSource): Edits {
  if (wasExportedAs(fields, shown)) return { areSidesEdited: false, note: null };
  const isTooLong = Math.max(source.front.length, source.back.length) > maxSide;
  if (isTooLong || shown.some((html) => html.length > maxHtml)) throw new Skip(tooLong);
  const note = plainTextOf(shown[2]!).replaceAll('\u00a0', ' ').trimEnd();
  return {
    areSidesEdited: !hasSameSides(shown.slice(0, 2), fields, source),
    note: wordsOf(note) === wordsOf(plainTextOf(noteField(source.notes))) ? null : note,
  };
}

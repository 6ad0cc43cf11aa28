// The paragraph while it fills in. It has the answer's own words only as far as the blank in hand. After that it has
// each later blank's sentence of the general form, so no later word of an answer reaches the screen.
import type { AnswerTemplate, Filling } from './template.ts';
import { type AnswerSentence, type Blank, blanksIn, isBlank } from './whole-answer.ts';

/** `form` follows `built` directly, and has the names of its blanks in square brackets. */
export type Paragraph = { readonly built: AnswerSentence; readonly form: string };

/** “how often”. */
export const shortNameOf = ({ cue }: Blank): string => cue.form.split(/[[\]]/)[1]!;

/** A form that begins in lower case goes on with the sentence before it. */
const joined = (text: string, form: string): string =>
  `${/^[a-z]/.test(form) ? text.replace(/\.$/, ',') : text} ${form}`;

export function paragraphOf(
  { answers }: AnswerTemplate,
  { answer, asked }: Filling,
  blank: Blank,
  isAnswered: boolean,
): Paragraph {
  const sentences = answer.paragraphs.flat();
  const place = sentences.findIndex((parts) => parts.includes(blank));
  const sentence = sentences[place]!;
  const cut = sentence.indexOf(blank) + 1;
  const rest = sentence.slice(cut);
  // A blank that only some tools have would point to those.
  const fits = ({ name }: Blank): boolean =>
    asked[0]!.isFilled || answers.every((one) => blanksIn(one).some((other) => other.name === name));
  const blanks = asked.map((one) => one.blank);
  const forms = blanks
    .slice(blanks.indexOf(blank) + 1)
    .filter(fits)
    .map(({ cue }) => cue.form);
  const before = sentences.slice(0, place).flatMap((parts) => [...parts, ' ']);
  const isWhole = isAnswered && !rest.some(isBlank);
  const tail = isWhole ? rest.join('').replace(/\.$/, '') : '';
  const end = isWhole || rest[0] === '.' || rest.some(isBlank) ? '.' : ' …';
  return { built: [...before, ...sentence.slice(0, cut), tail], form: forms.reduce(joined, end) };
}

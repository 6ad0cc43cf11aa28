// The paragraph while it fills in. It has the answer's own words only as far as the blank in hand. After that it has
// each later blank's sentence of the general form, so no later word of an answer reaches the screen.
import { type AnswerTemplate, type AskedBlank, type Filling, fillingOf } from './template.ts';
import { type AnswerSentence, type Blank, blanksIn, isBlank } from './whole-answer.ts';

/** `form` follows `built` directly, and has the names of its blanks in square brackets. */
export type Paragraph = { readonly built: AnswerSentence; readonly form: string };

/** “how often”. */
export const shortNameOf = ({ cue }: Blank): string => cue.form.split(/[[\]]/)[1]!;

/** A form that begins in lower case goes on with the sentence before it. */
const joined = (text: string, form: string): string =>
  `${/^[a-z]/.test(form) ? text.replace(/\.$/, ',') : text} ${form}`;

/** Before the tool is picked, a blank that only some tools have would point to those. */
export function foreseenIn({ answers }: AnswerTemplate, { asked }: Filling): readonly AskedBlank[] {
  if (asked[0]!.isFilled) return asked;
  return asked.filter(({ blank }) => answers.every((one) => blanksIn(one).some(({ name }) => name === blank.name)));
}

/** “2 of 8”. It names no total that the pick of a tool can still change. */
export function placeOf(template: AnswerTemplate, filling: Filling, current: AskedBlank): string {
  const { asked } = filling;
  const total = foreseenIn(template, filling).length;
  const isSettled =
    asked[0]!.isFilled || template.answers.every(({ id }) => fillingOf(template, { lock: id }).asked.length === total);
  return isSettled ? `${asked.indexOf(current) + 1} of ${total}` : 'First blank';
}

export function paragraphOf(template: AnswerTemplate, filling: Filling, blank: Blank, isAnswered: boolean): Paragraph {
  // A paragraph without a question would push the learner's picks out of sight. It waits for the finished answer.
  const hasQuestion = (parts: AnswerSentence): boolean => filling.asked.some((one) => parts.includes(one.blank));
  const sentences = filling.answer.paragraphs.filter((paragraph) => paragraph.some(hasQuestion)).flat();
  const place = sentences.findIndex((parts) => parts.includes(blank));
  const sentence = sentences[place]!;
  const cut = sentence.indexOf(blank) + 1;
  const rest = sentence.slice(cut);
  const blanks = foreseenIn(template, filling).map((one) => one.blank);
  const forms = blanks.slice(blanks.indexOf(blank) + 1).map(({ cue }) => cue.form);
  const before = sentences.slice(0, place).flatMap((parts) => [...parts, ' ']);
  const isWhole = isAnswered && !rest.some(isBlank);
  const tail = isWhole ? rest.join('').replace(/\.$/, '') : '';
  const end = isWhole || rest[0] === '.' || rest.some(isBlank) ? '.' : ' …';
  return { built: [...before, ...sentence.slice(0, cut), tail], form: forms.reduce(joined, end) };
}

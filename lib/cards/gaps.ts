// Gaps as Anki writes them: `{{c1::text}}`, with a hint `{{c1::text::hint}}`, on two cards `{{c1,2::text}}`, or one
// inside another. Nothing here recurses or backtracks, so any text takes linear time.
import type { Card } from './card.ts';
import { withPlainFormulas } from './formulas.ts';

type Opening = { readonly kind: 'open'; readonly numbers: readonly number[]; readonly hint: string };
type Piece = { readonly kind: 'text'; readonly text: string } | Opening | { readonly kind: 'close' };

const marker = /(\{\{c[1-9]\d{0,2}(?:,[1-9]\d{0,2}){0,19}::|\}\})/;
/** Invisible. Keeps a `::` or `}}` in a gap from being read as syntax, here and in Anki. */
export const joiner = '\u2060';

/** Every opening in the result has its closing. A marker without a partner stays text. */
function piecesOf(front: string): readonly Piece[] {
  const parts = front.split(marker);
  const pieces = parts.map((text): Piece => ({ kind: 'text', text }));
  const open: number[] = [];
  for (let at = 1; at < parts.length; at += 2) {
    if (parts[at] !== '}}') {
      open.push(at);
      continue;
    }
    const start = open.pop();
    if (start === undefined) continue;
    const [text = '', ...hint] = (parts[at - 1] ?? '').split('::');
    pieces[start] = { kind: 'open', numbers: parts[start]?.match(/\d+/g)?.map(Number) ?? [], hint: hint.join('::') };
    pieces[at - 1] = { kind: 'text', text };
    pieces[at] = { kind: 'close' };
  }
  return pieces;
}

/** The numbers of the gaps, each once, ascending. Empty for a text without gaps. */
export function gapsIn(front: string): readonly number[] {
  const numbers = piecesOf(front).flatMap((piece) => (piece.kind === 'open' ? piece.numbers : []));
  return [...new Set(numbers)].sort((one, two) => one - two);
}

/** The text with each gap of this number replaced by `show`, and all other gaps filled in. */
export function withGap(front: string, gap: number, show: (text: string, hint: string) => string): string {
  let result = '';
  let inside = '';
  let hint = '';
  let depth = 0;
  for (const piece of piecesOf(front)) {
    if (piece.kind === 'text') {
      if (depth > 0) inside += piece.text;
      else result += piece.text;
    } else if (depth > 0) {
      depth += piece.kind === 'open' ? 1 : -1;
      if (depth === 0) result += show(inside, hint);
    } else if (piece.kind === 'open' && piece.numbers.includes(gap)) {
      inside = '';
      hint = piece.hint;
      depth = 1;
    }
  }
  return result.replaceAll(joiner, '');
}

export const blankFor = (hint: string): string => `[${hint.trim() || '…'}]`;

/** A gap that hides this text, whatever signs it has. */
export function gapText(number: number, text: string, hint = ''): string {
  const hidden = gapsIn(text).length > 0 ? text : text.replace(/:(?=:)|\}(?=\}|$)/g, `$&${joiner}`);
  return `{{c${number}::${hidden}${hint && `::${hint}`}}}`;
}

/** In `{{c1::\(2^{n^{2}}\)}}`, keeps the formula's braces from ending the gap, if they all have partners. */
export function withInnerBraces(text: string): string {
  /** For each open gap, the number of braces that are open in it. */
  const depths: number[] = [];
  let gapEnd = 0;
  const result = text.replace(/\{\{c\d[\d,]*::|[{}]/g, (sign, at: number) => {
    if (sign.length > 1) depths.push(0);
    if (sign.length > 1 || depths.length === 0 || at < gapEnd) return sign;
    const depth = depths.pop()! + (sign === '{' ? 1 : -1);
    const isDouble = text.startsWith('}}', at);
    if (depth < 0 && isDouble) gapEnd = at + 2;
    else depths.push(Math.max(0, depth));
    return depth >= 0 && isDouble ? sign + joiner : sign;
  });
  return depths.length === 0 ? result : text;
}

/** Turns the characters from `start` to `end` into the next gap. `caret` is after the gap, or inside an empty one. */
export function makeGap(front: string, start: number, end: number): { readonly text: string; readonly caret: number } {
  const selected = front.slice(start, end);
  const inner = selected.trim();
  const from = start + selected.indexOf(inner);
  const head = front.slice(0, from) + gapText((gapsIn(front).at(-1) ?? 0) + 1, inner);
  return { text: head + front.slice(from + inner.length), caret: head.length - (inner ? 0 : 2) };
}

export type CardSides = Pick<Card, 'question' | 'answer' | 'own'>;
export type Side = 'question' | 'answer';
/** The answer to a gap has two parts: the question with the gap `filled`, then the `back`. */
export type CardPart = Side | 'filled' | 'back';

function withoutMarkup(prose: string): string {
  return prose
    .replace(/!\[([^[\]]*)\]\([^()]*\)/g, (_, alt: string) => `(${alt || 'media'})`)
    .replace(/\[([^[\]]*)\]\((?:https?:|\/)[^()]*\)/g, '$1')
    .replace(/\\([!-/:-@[-_{-~])|\*\*|~~|^(?:#{1,6}|>) /gm, '$1');
}

/** Markdown as one line in the format of the course's cards: plain text with code in backticks. */
function oneLine(markdown: string): string {
  return markdown
    .replaceAll('\\`', 'ˋ')
    .split(/`{3,}(?:[\w+#-]{0,20}\n)?|`+/)
    .map((part, at) => (at % 2 === 1 ? part.trim() : withoutMarkup(withPlainFormulas(part))))
    .join('`')
    .replace(/\s+/g, ' ')
    .trim();
}

/** The question of any card on one line, for lists and messages. It does not give the gap away. */
export function plainQuestion({ question, own }: Pick<Card, 'question' | 'own'>): string {
  return own ? oneLine(withGap(question, own.gap, (_, hint) => blankFor(hint))) : question;
}

/** The question on one line, and then each option of the list that it ends with, if it has one. */
export function questionAndOptions(card: Pick<Card, 'question' | 'own'>): readonly string[] {
  const at = card.own?.gap === 0 ? card.question.lastIndexOf('\n\n') : -1;
  const lines = card.question.slice(at + 2).split('\n');
  if (at <= 0 || !lines.every((line) => line.startsWith('- '))) return [plainQuestion(card)];
  return [card.question.slice(0, at), ...lines.map((line) => line.slice(2))].map(oneLine);
}

/** The answer of any card on one line: what the gap hides, then the back. */
export function plainAnswer({ question, answer, own }: CardSides): string {
  if (!own) return answer;
  const hidden: string[] = [];
  withGap(question, own.gap, (text) => {
    hidden.push(text);
    return text;
  });
  return [hidden.join(', '), answer].map(oneLine).filter(Boolean).join(' · ');
}

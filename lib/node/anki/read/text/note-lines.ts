// Says what each line of a note is: code, a heading, a label such as `Q:`, or text. A Markdown parser would not do,
// since notes are often plain text: it takes an indented answer for code, and an answer above `---` for a heading.

import type { Side } from '#lib/cards/gaps.ts';
import { type Losses, leaveOut } from '#lib/cards/import.ts';
import { allow } from '#lib/node/reading/cpu-budget.ts';
import { outsideCode } from './cell.ts';
import { maskInLinks, unmask } from './wiki-links.ts';

/** The ways to set a line off as a title, from the highest to the lowest. */
export const titleStyles = ['h1', 'h2', 'h3', 'h4', 'h5', 'h6', 'summary', 'bold', 'number'] as const;
export type TitleStyle = (typeof titleStyles)[number];

export type NoteLine = {
  readonly kind: 'text' | 'code' | 'blank' | 'rule';
  /** Without comments, and with Obsidian's links as their words. The colons of those words are masked. */
  readonly text: string;
  /** The line as it is in the file, where that may differ. */
  readonly source?: string;
  readonly style?: TitleStyle;
  readonly label?: Side;
  /** What a title or a labelled line says, without its marks. */
  readonly words?: string;
};

const questionWords = 'q|ques|question|front|frage|pregunta|pergunta|domanda|vraag|вопрос|问题|問題|質問';
const answerWords =
  'a|ans|(?:correct |show )?answer|back|antwort|réponse|respuesta|resposta|risposta|antwoord|ответ|答案|回答';
const label = new RegExp(
  String.raw`^(\*\*|__|[*_])?(?:\d+[.)] )?(?:(${questionWords})|${answerWords}) ?#?\d{0,5}(?:(\1)?(?: ?[:：]|[.)](?=[\s*_]|$))(\1)?|(?<=[*_].+)(\1)(?<=[*_])|$)`,
  'i',
);
const answerInLine = new RegExp(String.raw`(?: \|)? \**(${answerWords})\**[:：]\**`, 'gi');
/** Quotes, list markers and the marks of a heading. */
const lead = /^[\s>]*(?:[-*+•]\s+|(\d{1,5}[.)])\s+)?(?:(#{1,6})\s+)?/;
const summary = /^(?:<details[^<>]*>\s*)?<summary[^<>]*>(.*?)(?:<\/summary>(.*))?$/is;
const maxSummaryLines = 10;
const fenceMarks = /^(?![`~]{3,9}\w* ?::)(?:(`{3,})[^`]*$|(~{3,}))/;

const withoutBold = (text: string): string => text.replace(/^(\*\*|__)((?:(?!\1).)+)\1([?:]?)$/, '$2$3');

export function labelled(text: string): Pick<NoteLine, 'label' | 'words'> | null {
  const [found, emphasis, question, ...closings] = text.match(label) ?? [];
  if (!found) return null;
  const rest = text.slice(found.length);
  const isOpen = emphasis && !closings.some(Boolean);
  const words = (isOpen ? rest.replace(emphasis, '') : rest).trim();
  return {
    label: question ? 'question' : 'answer',
    words: question ? withoutBold(words) : words.replace(/^```(?=\S+ [^`]*$)/, '```\n'),
  };
}

const isFrontOrBack = (text: string): boolean => /^\W*(front|back)/i.test(text);

/** Divides `words` of this `line` at an answer's label. `Back:` needs `Front:`, and “the answer:” is prose. */
export function sidesInLine(words: string, line: string): readonly [question: string, answer?: string] {
  const labels = [...words.matchAll(answerInLine)];
  const back = isFrontOrBack(line.replace(/^[\W\d_]+/, '')) && labels.find(([, word = '']) => isFrontOrBack(word));
  const found = back || labels.find(([, word = '']) => !isFrontOrBack(word) && !/^\p{Ll}/u.test(word));
  return found ? [words.slice(0, found.index), words.slice(found.index + found[0].length)] : [words];
}

export function lineOf(text: string): NoteLine {
  if (!text.trim()) return { kind: 'blank', text: '' };
  if (/^\s*([-*_=])(?: ?\1){2,200}$/.test(text)) return { kind: 'rule', text };
  // A comment in indented code is no heading.
  if (/^( {4}|\t)\s*# /.test(text)) return { kind: 'text', text };
  const [marks = '', number, hashes] = text.match(lead) ?? [];
  const rest = text.slice(marks.length);
  const summarized = rest.match(summary)?.[1]?.replace(/<\/?(b|strong|h\d)>/gi, '');
  const title = summarized?.trim() ?? withoutBold(rest);
  const heading = hashes && (`h${hashes.length}` as TitleStyle);
  const isNumbered = number && !/^\s/.test(text);
  const style = heading || (summarized ? 'summary' : title !== rest ? 'bold' : isNumbered ? 'number' : undefined);
  const words = style && withoutBold(title.replace(/^\d{1,5}\\?[.)] +| #+$/g, ''));
  const found = labelled(summarized ? title : rest);
  return { kind: 'text', text, style, label: found?.label, words: found?.words ?? words };
}

/** `[[Fencing token|token]]` reads “token”, and `![[lease.png]]` is a picture. `x[[i]]` and `[[1, 2]]` are code. */
const withoutLinks = (prose: string): string =>
  prose.replace(
    /(!?)(?<![a-zA-Z\d)\]])\[\[(#?\p{L}[^[\]|]*|\d[\d .-]*\p{L}[^[\]|,]*|\d{4}-\d\d-\d\d)(?:\|([^[\]]*))?\]\]/gu,
    (_, embed, target: string, words?: string) =>
      embed ? `![](${target})` : (words ?? target.replace(/^#|#\^.*/g, '').replaceAll('#', ' > ')),
  );

/** `%%` is also an operator, so a comment touches its marks, or starts or ends the line. */
const comment = /(?<!:: ?)<!--(?:(?!<!--).)*?-->|^%%[^%]*%%|(?<!\S)%%(?:[^\s%][^%]*(?<!\s)%%(?!\w)|[^%]*%%\s*$)/g;

/** The last line of the comment that this line opens, or -1. Marks that nothing closes are text. */
function endOfComment(texts: readonly string[], start: number, shown: string): number {
  const marks = /^\s*<!--(?!\s*::)/.test(shown) ? /<!--|-->/ : shown === '%%' && /%%/;
  for (let at = start + 1; marks && at < texts.length; at += 1) {
    const [mark] = texts[at]!.match(marks) ?? [];
    if (mark) return mark === '<!--' ? -1 : at;
  }
  return -1;
}

/** An answer may tell of a queue's `Front:` and `Back:`, or list `- A:` beside `- C:`. */
function isInAnswer(texts: readonly string[], at: number, question?: NoteLine): boolean {
  const isItem = (text = ''): boolean => /^\s*[-*+•] /.test(text);
  if (!question?.words || isItem(question.text) || isFrontOrBack(question.text)) return false;
  const text = texts[at]!;
  if (isFrontOrBack(text)) return Boolean(question.label) || (isItem(text) && question.words.endsWith('?'));
  const isLetter = (other = ''): boolean => isItem(other) && /^\W*[b-pr-z]\W*:/i.test(other);
  return isItem(text) && /^\W*a\W/i.test(text) && (isLetter(texts[at - 1]) || isLetter(texts[at + 1]));
}

/** A line that is underlined is a heading, unless the dashes look like a rule between cards. */
function underlined(line: NoteLine, underline: string): NoteLine | null {
  const words = line.text.trim();
  const isHeading = underline[0] === '=' || (underline[0] === '-' && Math.abs(underline.length - words.length) < 2);
  if (line.kind !== 'text' || line.label || !isHeading) return null;
  return { ...line, style: underline[0] === '=' ? 'h1' : 'h2', words };
}

/** `**Q2:** Why?` starts as `**Q:`. */
const startOf = (text: string): string =>
  text
    .slice(0, 20)
    .replace(/\d/g, '')
    .split(/(?<=:)/)[0]!;

/** Formatters wrap a long `<summary>`. It moves onto its first line, and leaves the others empty. */
function joinSummary(texts: string[], start: number): string {
  const first = texts[start]!;
  if (!summary.test(first.trim())) return first;
  const wrapped = texts.slice(start, start + maxSummaryLines).map((text) => text.trim());
  const end = wrapped.findIndex((text) => /<\/summary>/i.test(text));
  if (end < 1 || wrapped.slice(1, end + 1).some((text) => /<summary|^```/i.test(text))) return first;
  texts.fill('', start + 1, start + end + 1);
  // A list keeps its lines.
  return wrapped
    .slice(0, end + 1)
    .join('\n')
    .replace(/(?<!\n)\n(?!\n|[-*] |\d+\. )/g, ' ');
}

/** One for each line of the file. */
export function noteLines(fileLines: readonly string[], losses: Losses): readonly NoteLine[] {
  const texts = [...fileLines];
  const lines: NoteLine[] = [];
  let fence = '';
  let commentEnd = -1;
  let question: NoteLine | undefined;
  let questionStart: string | null = null;
  const dropped = (text: string): string => {
    if (text.startsWith('<!--SR:')) leaveOut(losses.omitted, 'Obsidian’s schedules', '');
    else if (text) leaveOut(losses.omitted, 'Comments', unmask(text, ':'));
    return '';
  };
  for (const [at, written] of texts.entries()) {
    allow('row');
    const text = fence || at <= commentEnd ? written : joinSummary(texts, at);
    // A fence that is never closed must not swallow the next questions.
    if (fence && startOf(text) === questionStart) fence = '';
    if (fence) {
      const isEnd = text.trimEnd().endsWith(fence);
      // Markdown needs the closing marks on a line of their own.
      lines.push({ kind: 'code', text: isEnd ? text.replace(/(?<=[^\s>`~])(```|~~~)\s*$/, '\n$1') : text });
      if (isEnd) fence = '';
    } else if (at <= commentEnd) {
      lines.push(lineOf(dropped(text)));
    } else {
      const shown = outsideCode(text, (prose) =>
        withoutLinks(maskInLinks(prose.replace(comment, dropped), ':')),
      ).trimEnd();
      commentEnd = endOfComment(texts, at, shown);
      const found = { ...lineOf(commentEnd > at ? dropped(shown) : shown), source: text };
      const line: NoteLine = found.label && isInAnswer(texts, at, question) ? { kind: 'text', text: shown } : found;
      if (line.label ? line.label === 'question' : line.style) question = line;
      const heading = line.kind === 'rule' && at > 0 && !texts[at - 2]?.trim() && underlined(lines[at - 1]!, shown);
      if (line.label === 'question') questionStart = startOf(text);
      if (heading) lines[at - 1] = heading;
      fence = (line.words ?? line.text.replace(lead, '')).match(fenceMarks)?.findLast(Boolean) ?? '';
      lines.push(heading ? lineOf('') : fence && !line.label ? { kind: 'code', text } : line);
    }
  }
  return lines;
}

// Converts the cells of a text file to Markdown. A cell is HTML, Markdown, code or plain text.

import { formulaMarkdown } from '#lib/cards/formulas.ts';
import { type Side, withInnerBraces } from '#lib/cards/gaps.ts';
import type { FileNote, FindMedia } from '../file-note.ts';
import { paragraphs, splitFront, unfoldCard } from '../folds.ts';
import { escaped } from '../formulas.ts';
import { markdownOf } from '../html.ts';
import { withoutMarks } from '../markup.ts';
import { splitAtHtmlBlocks } from './html-blocks.ts';

/** What the file says about its cells. Those of a `note` may be Markdown or plain text. */
export type CellFormat = 'html' | 'text' | 'markdown' | 'note' | 'unknown';

export const hasGap = (cell: string): boolean => /\{\{c\d[\d,]*::/.test(cell);

const markdownCode = /(```.*?```|`[^`\n]+`)/s;
const htmlTags = /<\/(b|i|u|a|p|em|strong|div|span|font|code|pre|li|td|su[bp])>|<img [^<>]*src=|&(nbsp|amp|lt|gt);/i;

/** Only signs that plain text hardly has, so that `2*3*4` and `__init__` stay as they are. */
const markdownSigns = [
  markdownCode,
  /(?<![^\s("“]|\/)(\*\*?|~~)[^\s*~]([^*~\n]{0,300}[^\s*~])?\1(?![\w*])/,
  /\]\(https?:\/\/|!\[[^[\]]*\]\(/,
  /^\|?[ :]*---[ :|-]*\|/m,
];

/** Plain text has lists too, so a list counts only if Markdown would change nothing else. */
const isMarkdown = (cell: string): boolean =>
  markdownSigns.some((sign) => sign.test(cell)) || (/^[-*] .+\n[-*] /m.test(cell) && !/\*\S|__|\\|^ {4}/m.test(cell));

const pythonBlock = /^[ \t]*(async )?(def|class|for|if|while|with|try)\b.*:\n[ \t]/m;
/** With these, the tags of a cell are meant as HTML, also around code. */
const htmlLayout = /<(pre|code|br)\b|&(nbsp|lt);/i;

/** Some lines are indented, and half of them end as lines of code do. */
function isCode(cell: string): boolean {
  if (cell.includes('```')) return false;
  if (pythonBlock.test(cell)) return true;
  const lines = cell.split('\n').filter((line) => line.trim());
  return (
    /\n[ \t]/.test(cell) &&
    /[(={]/.test(cell) &&
    lines.filter((line) => /[;{}):]\s?$/.test(line)).length >= lines.length / 2
  );
}

export const outsideCode = (cell: string, change: (prose: string) => string): string =>
  cell
    .split(markdownCode)
    .map((part, at) => (at % 2 === 1 ? part : change(part)))
    .join('');

function fromMarkdown(cell: string, find: FindMedia): string {
  const picture = (whole: string, alt: string, name: string): string =>
    /^https?:/i.test(name) ? whole : markdownOf(`<img src="${escaped(name)}" alt="${escaped(alt)}">`, 'answer', find);
  // A sheet with one line for each card has no other way to end a line of code.
  const fenced = cell.replace(/```[^`\n]*```/g, (code) => code.replace(/<br ?\/?>/gi, '\n'));
  const markdown = outsideCode(withoutMarks(fenced), (prose) =>
    prose.replace(/<br ?\/?>\n?/gi, '\n').replace(/!\[([^[\]]*)\]\(([^()]+)\)/g, picture),
  );
  // One line is no heading: “# of nodes”. A quote of one line comes with an empty second one.
  return markdown.includes('\n') ? markdown.trim().replace(/^(>.*)\n>$/, '$1') : markdown.replace(/^[#>]/, '\\$&');
}

/** Prices and shell variables have dollars too, so a formula must touch them on the inside only, and look like one. */
const dollars =
  /(?<![[/])\$\$(?=[^$]*[\\^])([^$]+)\$\$|(?<![\w$\\[/])\$(?![\s\]])([^$\n]+)(?<![\s\\"'/])\$(?![\w$({\]])/g;

function withoutDollars(prose: string): string {
  return prose.replace(dollars, (whole, display?: string, inline = '') => {
    const isMath = display || /\\[a-z]{2}|[\^_=]|^[a-z][\w ()+-]*$/i.test(inline);
    return (isMath && formulaMarkdown({ tex: display ?? inline, isDisplay: Boolean(display) })) || whole;
  });
}

const blockSigns = /^\s*([-*+>]|\d+[.)]|#{1,6}) |^(~~~|```).*\n/m;
const layoutTags = /<\/?(details|summary|p|div|b)(?: [^<>]*)?>(?=(.?))/gi;
const inlineHtml = /<(b|i|u|em|strong|span|font|code|kbd|su[bp]|a)( [^<>]*)?>[^<>\n]*<\/\1>|<img [^<>]*>/gi;

/** An answer such as `*` or `42.` is no empty list. */
const loneSign = /^([^\p{L}\p{N}]+|\d+[.)])$/u;

/** Whether it has HTML beyond single words in tags, such as a list or a table. */
const hasHtmlBlocks = (cell: string): boolean => htmlTags.test(cell.replace(inlineHtml, '').replaceAll('&', ''));

/** Markdown may hold HTML, which a card would show as text. */
function fromNote(cell: string, side: Side, format: 'markdown' | 'note', find: FindMedia): string {
  if (isCode(cell) && !blockSigns.test(cell)) return cellOf(cell, side, 'unknown', find);
  const inner = outsideCode(cell, (prose) =>
    prose.replace(/^(<br>)?<b>$|<\/b>(?=<\/details>)|<\/details>|<details>(?! \w)/gim, ''),
  ).trim();
  const parts = format === 'markdown' ? splitAtHtmlBlocks(inner, withoutCode(inner)) : [];
  // A row of a table must stay whole, and so must HTML around the blocks.
  if (
    parts.length > 1 &&
    !/^\s*(\||~~~)/m.test(inner) &&
    !parts.some((part, at) => at % 2 === 0 && hasHtmlBlocks(part))
  ) {
    return paragraphs(parts.map((part, at) => cellOf(part, side, at % 2 === 1 ? 'html' : format, find)));
  }
  const isKnownMarkdown = format === 'markdown' && !hasHtmlBlocks(inner) && !loneSign.test(inner);
  if (!isKnownMarkdown && !isMarkdown(inner) && !blockSigns.test(inner)) return cellOf(inner, side, 'unknown', find);
  const closed = new Set(inner.toLowerCase().match(/(?<=<\/)\w+/g));
  // A tag that is never closed is a word of its sentence, unless it has a line to itself.
  const unlessWord = (tag: string, name: string, next: string, at: number, prose: string): string =>
    closed.has(name.toLowerCase()) || (!next && (prose[at - 1] ?? '\n') === '\n') ? '' : tag;
  const withoutHtml = (prose: string): string =>
    prose.replace(inlineHtml, (html) => markdownOf(html, side, find)).replace(layoutTags, unlessWord);
  return fromMarkdown(
    outsideCode(inner, (prose) => withoutDollars(withoutHtml(prose))),
    find,
  );
}

const withoutCode = (cell: string): string =>
  cell.replace(new RegExp(markdownCode, 'gs'), (code) => ' '.repeat(code.length));

/** Not a sentence about these tags. */
const foldEnd = /(?<!<details>|\w )<\/details>|<\/summary>/i;
const foldTags = /(?:\n?<\/?(?:details|summary)(?: [^<>]*)?>)+\n?/gi;

function cellOf(cell: string, side: Side, format: CellFormat, find: FindMedia): string {
  if (format === 'markdown' || format === 'note') return fromNote(cell, side, format, find);
  const prose = cell
    .split(markdownCode)
    .filter((_, at) => at % 2 === 0)
    .join('x');
  const isHtml = htmlTags.test(prose) && (htmlLayout.test(prose) || !isCode(cell));
  if (format === 'unknown' ? isHtml : format === 'html') return markdownOf(cell, side, find);
  if (isCode(cell)) return markdownOf(`<pre>${escaped(cell)}</pre>`, side, find);
  const hasFold = format === 'unknown' && foldEnd.test(prose);
  const flat = hasFold ? outsideCode(cell, (part) => part.replace(foldTags, '\n')).trim() : cell;
  const text = /\[latex\]/i.test(flat) ? flat : outsideCode(flat, withoutDollars);
  if (isMarkdown(flat)) return fromMarkdown(text, find);
  if (format === 'unknown' && /\S<br ?\/?>/i.test(prose)) return markdownOf(cell, side, find);
  return markdownOf(`<span style="white-space: pre-wrap">${escaped(text)}</span>`, side, find);
}

/** Each cell is a paragraph. */
export function cardOf(
  question: readonly string[],
  answer: readonly string[],
  format: CellFormat,
  find: FindMedia,
): Pick<FileNote, 'front' | 'back'> {
  const convert = (cell: string, side: Side): string => cell && cellOf(withInnerBraces(cell), side, format, find);
  const htmlIn = (cell: string): string => {
    if (format === 'html') return cell;
    return format === 'text' || !foldEnd.test(cell) || isCode(cell) ? '' : withoutCode(cell);
  };
  const parts = question.map((cell) => splitFront(cell, htmlIn(cell)));
  return unfoldCard(parts, paragraphs(answer.map((cell) => convert(cell, 'answer'))), convert);
}

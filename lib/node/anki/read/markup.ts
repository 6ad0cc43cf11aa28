// Writes Markdown piece by piece. Whether a line break or an escape is needed depends on what ends up next to a piece,
// so pieces carry marks until `finished` resolves them. The marks are noncharacters, which Unicode reserves for such
// use.
import { htmlOf } from '#lib/cards/markdown.ts';

export const lineEdge = '\ufdd0';
export const paragraphEdge = '\ufdd1';
/** Starts a line that is Markdown already. */
const ready = '\ufdd2';
const star = '\ufdd3';
const tilde = '\ufdd6';
export const cellEnd = '\ufdd4';
export const itemStart = '\ufdd5';
/** With the next character as its number, this stands for a formula, so that nothing changes the TeX. */
const formulaEdge = '\ufdd7';

export const withoutMarks = (text: string): string => text.replace(/[\ufdd0-\ufdd7]|[^\P{Cc}\t\n]/gu, '');

/** An underscore inside a word is not markup, so `lock_id` stays easy to edit and to search for. */
export const literal = (text: string): string =>
  text.replace(/[\\`*[\]|~]|<(?! )|&(?=#?\w*(?:;|$))|(?<![a-z\d])_|_(?![a-z\d])/gi, '\\$&');

/** No-break spaces that indent a line are kept. */
function normalizeLine(line: string): string {
  if (line.startsWith(ready)) return line.slice(1);
  return line
    .replace(/(?<=\S)\u00a0/g, ' ')
    .replace(/ +/g, ' ')
    .trimEnd()
    .replace(/^ /, '')
    .replace(/^([\s\ufdd3\ufdd6]*)([#>=]|[+-](?!\w)|:(?=-))/, '$1\\$2')
    .replace(/^([\s\ufdd3\ufdd6]*\d[\d\ufdd3\ufdd6]*)([.)])(?!\w)/, '$1\\$2');
}

function breakFor(edges: string): string {
  if (!/[^ ]/.test(edges)) return edges;
  return edges.includes(paragraphEdge) || /[^ ] *\n/.test(edges.replace(/ +/g, '')) ? '\n\n' : '\n';
}

export function normalizeWhitespace(text: string): string {
  return text
    .replace(/[ \n\ufdd0\ufdd1\ufdd4\ufdd5]+/g, breakFor)
    .split('\n')
    .map(normalizeLine)
    .join('\n')
    .trim();
}

export const block = (markdown: string): string =>
  markdown && `${paragraphEdge}${ready}${markdown.replaceAll('\n', `\n${ready}`)}${paragraphEdge}`;

/** Inline markup cannot span lines, and must touch its text. */
export function wrapped(text: string, before: string, after: string): string {
  return text.replace(/[^\n\ufdd0\ufdd1\ufdd4\ufdd5]+/g, (line) => {
    const inner = line.trim();
    return !inner || line.startsWith(ready) ? line : line.replace(inner, () => before + inner + after);
  });
}

export const emphasized = (text: string, stars: number): string =>
  wrapped(text, star.repeat(stars), star.repeat(stars));

export const struck = (text: string): string => wrapped(text.replaceAll(tilde, ''), tilde + tilde, tilde + tilde);

/** Side by side, the backticks of two pieces would run together, and `!` would turn a link into a picture. */
export function joined(left: string, right: string): string {
  const visible = (text: string): string => text.replaceAll(star, '').replaceAll(tilde, '');
  const first = visible(right.slice(0, 20))[0];
  const clash = first === '[' ? '!' : first === '`' && '`';
  return clash && visible(left.slice(-20)).endsWith(clash) ? `${left} ${right}` : left + right;
}

/** `language` is null for code in running text. */
export function code(text: string, language: string | null): string {
  const source = text
    .replace(/\n?\ufdd0+/g, '\n')
    .replaceAll('\u00a0', ' ')
    .replace(/^\n+/, '')
    .trimEnd();
  if (!source) return text && ' ';
  const ticks = (source.match(/`+/g) ?? []).reduce((most, run) => Math.max(most, run.length), 0) + 1;
  const isInline = language === null && !source.includes('\n');
  const fence = '`'.repeat(isInline ? ticks : Math.max(3, ticks));
  if (!isInline) return block(`${fence}${language ?? ''}\n${source}\n${fence}`);
  const space = ticks > 1 ? ' ' : '';
  return wrapped(text, fence + space, space + fence);
}

/** `first` is the number of the first item, or null for bullets. */
export function list(text: string, first: number | null): string {
  const items = text.split(itemStart).map(normalizeWhitespace).filter(Boolean);
  const lines = items.map((item, at) => {
    const marker = first === null ? '- ' : `${first + at}. `;
    return marker + item.replace(/\n(?!\n)/g, `\n${' '.repeat(marker.length)}`);
  });
  return block(lines.join('\n'));
}

/** A cell of Markdown has one line. Lists and code blocks need theirs. */
const cellOf = (text: string): string =>
  text.includes(ready) ? normalizeWhitespace(text) : normalizeWhitespace(text).replace(/\n+/g, ' ');

/** A table that only lays out the card becomes lines, with a paragraph for each row of several cells. */
export function table(text: string): string {
  const [caption = '', ...parts] = text.split(itemStart);
  const rows = parts.map((row) =>
    row
      .trim()
      .replace(/\ufdd4$/, '')
      .split(cellEnd)
      .map(cellOf),
  );
  const [head = [], ...body] = rows;
  const isGrid = rows.every((row) => row.length === head.length && !/\n|(?<!\\)\|/.test(row.join()));
  if (head.length < 2 || body.length === 0) return block(normalizeWhitespace(text));
  if (!isGrid) return block(normalizeWhitespace(text.replaceAll(itemStart, paragraphEdge)));
  return caption + block([head, head.map(() => '---'), ...body].map((row) => `| ${row.join(' | ')} |`).join('\n'));
}

export const formulaMark = (at: number): string => formulaEdge + String.fromCodePoint(0xf0000 + at);

/** A bar would end the cell of a table. */
export function withFormulasAtMarks(markdown: string, formulas: readonly string[]): string {
  return markdown.replace(/^.*\ufdd7.*$/gm, (line) =>
    line.replace(/\ufdd7(.)/gu, (_, number: string) => {
      const formula = formulas[number.codePointAt(0)! - 0xf0000] ?? '';
      return line.endsWith(' |') ? formula.replaceAll('\\|', '\\Vert ').replaceAll('|', '\\vert ') : formula;
    }),
  );
}

const signsIn = (text: string): number => text.split(/[*~]/).length;

/** Markdown cannot say some emphasis, such as `<b>a:</b>b`. The text then goes without, so that no stray signs show. */
export function finished(text: string): string {
  const marked = normalizeWhitespace(text);
  if (!marked.includes(star) && !marked.includes(tilde)) return marked;
  const markdown = marked.replaceAll(star, '*').replaceAll(tilde, '~');
  return signsIn(htmlOf(markdown)) === signsIn(marked)
    ? markdown
    : normalizeWhitespace(text.replaceAll(star, '').replaceAll(tilde, ''));
}

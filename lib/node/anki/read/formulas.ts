// Finds the formulas in a card's HTML. Anki typesets `\(…\)` and `\[…\]` with MathJax. For `[$]`, `[$$]` and `[latex]`
// it runs LaTeX, and a package may hold the resulting picture. The others become the element of Anki's own editor.
import { createHash } from 'node:crypto';
import { DomUtils, parseDocument } from 'htmlparser2';
import type { FindMedia } from './file-note.ts';

/** The definitions of a note type's macros, by their names. */
export type Macros = ReadonlyMap<string, string>;

export const escaped = (text: string): string => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** The text from which Anki names a picture. */
const sourceOf = (html: string): string =>
  DomUtils.textContent(parseDocument(html.replace(/<br( \/)?>|<div>/gi, '\n').replace(/<[^<>]*>/g, ''))).replaceAll(
    '\u00a0',
    ' ',
  );

const inBraces = (inner: string): string => String.raw`\{(?:\\.|[^\\{}]${inner && `|${inner}`})*\}`;
const definer = /\\(?:(?:re)?newcommand|DeclareMathOperator|def)\*? ?\{?(\\[a-z]+)\}?(?:\[\d\]|#\d)* ?/;
const definition = new RegExp(definer.source + inBraces(inBraces(inBraces(inBraces('')))), 'gi');

const anyOf = (...patterns: RegExp[]): RegExp => new RegExp(patterns.map(({ source }) => source).join('|'), 'gis');
const inRoundBrackets = /\\\(((?:\\[^()]|[^\\])+)\\\)/;
const inSquareBrackets = /\\\[((?:\\[^[\]]|[^\\])+)\\\]/;

/** From templates, from fields, and from the preamble for LaTeX. Two braces in a row would close a gap. */
export function macrosIn(source: string): Macros {
  const found = [...source.matchAll(definition)].slice(0, 500);
  return new Map(
    found.map(([text, name = '']) => [
      name,
      sourceOf(text)
        .replace(/\}(?=\})/g, '} ')
        .replace(/^(\\\w+)\*/, '$1'),
    ]),
  );
}

/** Each side is shown by itself here, so each formula takes along the macros that it uses. */
function formulaHtml(tex: string, isDisplay: boolean, macros: Macros): string {
  if (macros.size > 0 && !tex.replace(definition, '').trim()) return '';
  const commandsIn = (text = ''): readonly string[] =>
    text.match(/\\[a-z]+/gi)?.filter((name) => macros.has(name)) ?? [];
  const used = new Set(commandsIn(tex));
  const own = macrosIn(tex);
  for (const name of used) for (const other of commandsIn(macros.get(name))) used.add(other);
  const definitions = [...used].filter((name) => !own.has(name)).map((name) => macros.get(name));
  return `<anki-mathjax${isDisplay ? ' block' : ''}>${escaped([...definitions, tex].join(' '))}</anki-mathjax>`;
}

const mathEnvironment = 'displaymath|math|equation|align|eqnarray|gather|multline';
/** The last pattern passes over an escaped dollar. */
const mathInText = anyOf(
  /\$\$([^$]+)\$\$/,
  /\$((?:\\.|[^$\\])+)\$/,
  inRoundBrackets,
  inSquareBrackets,
  new RegExp(String.raw`\\begin\{(${mathEnvironment})\*?\}((?:(?!\\begin\{\5\b).)+?)\\end\{\5\*?\}`),
  /\\./,
);
const environments: Readonly<Record<string, string>> = {
  align: 'aligned',
  eqnarray: 'aligned',
  gather: 'gathered',
  multline: 'gathered',
};

const textCommands: readonly (readonly [RegExp, string])[] = [
  [/\\textbf\{([^{}]*)\}/g, '<b>$1</b>'],
  [/\\(?:emph|textit|underline)\{([^{}]*)\}/g, '<i>$1</i>'],
  [/\\texttt\{([^{}]*)\}/g, '<code>$1</code>'],
  [/\\begin\{itemize\}/g, '<ul>'],
  [/\\end\{itemize\}/g, '</ul>'],
  [/\\begin\{enumerate\}/g, '<ol>'],
  [/\\end\{enumerate\}/g, '</ol>'],
  [/\\item\b/g, '<li>'],
  [/\\\\|\\newline\b|\\par\b|\n\n/g, '<br>'],
  [/\\(?:begin|end)\{center\}|\\noindent\b|\\(?=[%$#_{}& ])/g, ''],
];

/** `[latex]` holds text with formulas in it. With commands that are unknown here, it keeps its brackets. */
function latexHtml(source: string, macros: Macros): string {
  const formulas: string[] = [];
  const text = source.replaceAll('\0', '').replace(mathInText, (whole, ...parts: (string | undefined)[]) => {
    const [dollars, dollar, round, square, name = '', body] = parts;
    const inner = environments[name];
    const tex = dollars ?? dollar ?? round ?? square ?? (inner ? `\\begin{${inner}}${body}\\end{${inner}}` : body);
    if (tex === undefined) return whole;
    formulas.push(formulaHtml(tex, !dollar && !round && name !== 'math', macros));
    return '\0';
  });
  const prose = textCommands.reduce((html, [command, tag]) => html.replace(command, tag), escaped(text));
  const html = prose.replaceAll('\0', () => formulas.shift() ?? '');
  return /\\[a-z]/i.test(prose) ? `[latex]${html}[/latex]` : html;
}

const latex = /\[(latex|\$\$?)\]((?:(?!\[\1\]).)+?)\[\/\1\]/gis;

function fromLatex(kind: string, html: string, find: FindMedia, macros: Macros): string {
  const tex = sourceOf(html);
  const document = { $: `$${tex}$`, $$: `\\begin{displaymath}${tex}\\end{displaymath}` }[kind] ?? tex;
  const picture = `latex-${createHash('sha1').update(document).digest('hex')}.png`;
  // The words for a screen reader must not close a gap around the picture.
  const alt = tex.replace(/[[\]]|(?<=\})\}|(?<=:):|(?<=\{)\{/g, ' $& ').slice(0, 300);
  if (find(picture, 'optional')) return `<img src="${picture}" alt="${escaped(alt)}">`;
  return kind.startsWith('$') ? formulaHtml(tex, kind === '$$', macros) : latexHtml(tex, macros);
}

/** The first two patterns pass over code and tags, where MathJax does not look. */
const mathJax = anyOf(
  /<(pre|code|script|style|anki-mathjax)\b(?:(?!<\1).)*?<\/\1>/,
  /<[a-z][^<>]*>/,
  inRoundBrackets,
  inSquareBrackets,
);

export function withFormulas(html: string, find: FindMedia, macros: Macros): string {
  const rest = html.replace(latex, (_, kind: string, inner: string) => fromLatex(kind, inner, find, macros));
  if (!/\\[([]/.test(rest)) return rest;
  return rest.replace(mathJax, (whole, _, inline?: string, display?: string) => {
    const tex = inline ?? display;
    return tex === undefined ? whole : formulaHtml(sourceOf(tex), !inline, macros);
  });
}

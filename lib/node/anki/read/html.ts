// Converts the HTML of a card to Markdown that shows the same text. Colours, fonts and scripts are dropped.
import { Parser } from 'htmlparser2';
import { delimited, formulaMarkdown } from '#lib/cards/formulas.ts';
import { mediaAddress } from '#lib/cards/import.ts';
import { maxSide } from '#lib/cards/own-card.ts';
import { allow, uncounted } from '#lib/node/reading/cpu-budget.ts';
import { Skip, tooLong } from '#lib/node/reading/refusal.ts';
import type { FindMedia } from './file-note.ts';
import { type Macros, withFormulas } from './formulas.ts';
import * as markup from './markup.ts';
import { isHidden, type Styles, styleOf } from './styles.ts';
import { maxHtml } from './template.ts';

type Element = {
  readonly name: string;
  readonly attributes: Record<string, string>;
  /** Whether it is code, or inside code. */
  readonly isCode: boolean;
  /** Whether its line ends and indentation show. */
  readonly keepsLines: boolean;
  text: string;
};

/** What a note type adds to its cards. */
export type Look = { readonly macros: Macros; readonly styles: Styles };
const plainLook: Look = { macros: new Map(), styles: new Map() };

export const maxDepth = 100;
export const tooDeep = 'HTML nested too deeply';
const unseen = /^(script|style|title|template|button|svg|rp)$/;
const ownLine = /^(div|section|article|header|footer|center|details|summary|dialog|figure|figcaption|dl|dt|dd)$/;
const isWeb = (address: string): boolean => /^https?:\/\//i.test(address);
const target = (address: string): string =>
  markup.withoutMarks(address).replace(/[ \t\n()<>\\]/g, (sign) => `%${Buffer.from(sign).toString('hex')}`);

function media(name: string, alt: string, find: FindMedia): string {
  const label = markup.literal(markup.withoutMarks(alt).replace(/\s+/g, ' '));
  if (isWeb(name)) return `![${label}](${target(name)})`;
  const stored = name && find(name);
  return stored ? `![${label}](${mediaAddress}${stored})` : label;
}

/** Spaces at the start of a piece of text may follow a line break, so they count as indentation too. */
const withIndentation = (text: string): string =>
  text.replaceAll('\t', '    ').replace(/^ {2,}|(?<=\n) +/g, (spaces) => '\u00a0'.repeat(spaces.length));

function prose(text: string, keepsLines: boolean, find: FindMedia): string {
  return (keepsLines ? withIndentation(text) : text.replace(/[\t\n]/g, ' '))
    .split(/\[sound:([^[\]]+)\]/)
    .map((part, at) => (at % 2 === 1 ? media(part, '', find) : markup.literal(part)))
    .join('');
}

/** Without this, 10<sup>3</sup> would read as 103. */
function shifted(text: string, digits: string, sign: string): string {
  return /^[\d\s]*$/.test(text) ? text.replace(/\d/g, (digit) => digits.charAt(Number(digit))) : `${sign}(${text})`;
}

function inlineOf({ name, text, attributes: { href = '', src, alt = '' } }: Element, find: FindMedia): string {
  if (name === 'b' || name === 'strong') return markup.emphasized(text, 2);
  if (name === 'i' || name === 'em' || name === 'u') return markup.emphasized(text, 1);
  if (name === 's' || name === 'del' || name === 'strike') return markup.struck(text);
  if (name === 'a' && isWeb(href) && !text.includes('](http')) return markup.wrapped(text, '[', `](${target(href)})`);
  if (name === 'sup') return shifted(text, '⁰¹²³⁴⁵⁶⁷⁸⁹', '^');
  if (name === 'sub') return shifted(text, '₀₁₂₃₄₅₆₇₈₉', '\\_');
  if (name === 'rt') return `(${text})`;
  return src ? media(src, alt, find) : text;
}

function blockOf({ name, text, attributes }: Element): string | null {
  if (name === 'p' || name === 'hr') return markup.paragraphEdge + text + markup.paragraphEdge;
  if (/^h[1-6]$/.test(name)) return markup.paragraphEdge + markup.emphasized(text, 2) + markup.paragraphEdge;
  if (name === 'blockquote') return markup.block(markup.normalizeWhitespace(text).replace(/^(?=.|\n)/gm, '> '));
  if (name === 'li' || name === 'tr') return markup.itemStart + text;
  if (name === 'td' || name === 'th')
    return text + markup.cellEnd.repeat(Number(attributes.colspan?.match(/^[1-9]\d?$/)?.[0] ?? 1));
  if (name === 'ul') return markup.list(text, null);
  if (name === 'ol') return markup.list(text, Number(attributes.start?.match(/^\d{1,6}$/)?.[0] ?? 1));
  return name === 'table' ? markup.table(text) : null;
}

function codeOf({ name, text, attributes }: Element, parent: Element): string {
  if (parent.isCode) {
    if (name === 'code' && attributes.class) parent.attributes.class = attributes.class;
    return /^(p|li|tr)$/.test(name) ? text + markup.lineEdge : text;
  }
  const language = attributes.class?.match(/language-([\w+#-]+)/)?.[1] ?? '';
  return markup.code(text, /^(pre|div|p)$/.test(name) ? language : null);
}

function closed(element: Element, parent: Element, find: FindMedia): string {
  if (unseen.test(element.name) || element.attributes.class === 'fencepost-note') return '';
  if (element.name === 'br') return '\n';
  if (element.isCode && !parent.isCode) return codeOf(element, parent);
  if (ownLine.test(element.name)) return markup.lineEdge + element.text + markup.lineEdge;
  return element.isCode ? codeOf(element, parent) : (blockOf(element) ?? inlineOf(element, find));
}

/** Editors put code on the clipboard as a `div` that keeps its spaces. Word processors do that to prose too. */
function openElement(name: string, attributes: Element['attributes'], parent: Element, { styles }: Look): Element {
  const style = styleOf(name, attributes, styles);
  const spaces = [...style.matchAll(/white-space(?:-collapse)?: *([\w-]+)/gi)].at(-1)?.[1];
  const keepsLines = spaces ? /^(pre|break)/i.test(spaces) : parent.keepsLines;
  const isMonospace = /font(-family)?:[^;]*(mono|consol|courier|menlo|monaco)/i.test(style);
  const isPasted = /^(div|p)$/.test(name) && keepsLines && (spaces === 'pre' || isMonospace);
  const isCode = parent.isCode || isPasted || /^(pre|code|kbd|tt|anki-mathjax)$/.test(name);
  return { name, attributes, isCode, keepsLines, text: '' };
}

/** Adds the formula to `formulas`. One that Markdown cannot hold stays as source. */
function formulaOf({ text, attributes }: Element, parent: Element, formulas: string[]): string {
  const formula = {
    tex: text.replaceAll(markup.lineEdge, '\n').trim(),
    isDisplay: (attributes.block ?? 'false') !== 'false',
  };
  if (parent.isCode || !formula.tex) return formula.tex && delimited(formula);
  const markdown = formulaMarkdown(formula);
  if (markdown === null) return prose(`[latex]${formula.tex}[/latex]`, false, () => null);
  return markup.formulaMark(formulas.push(markdown) - 1);
}

/** Anki's cards reveal hidden elements by script. They are dropped from a question and shown in an answer. */
export function markdownOf(html: string, side: 'question' | 'answer', find: FindMedia, look = plainLook): string {
  if (html.length > maxHtml) throw new Skip(tooLong);
  const parents: Element[] = [];
  const formulas: string[] = [];
  const root: Element = { name: '', attributes: {}, isCode: false, keepsLines: false, text: '' };
  let current = openElement('body', { class: 'card' }, root, look);
  let pending = '';
  const takeText = (): void => {
    if (pending) current.text += current.isCode ? pending : prose(pending, current.keepsLines, find);
    pending = '';
  };
  new Parser({
    ontext(text): void {
      pending += markup.withoutMarks(text);
    },
    onopentag(name, attributes): void {
      takeText();
      if (parents.push(current) > maxDepth) throw new Skip(tooDeep);
      current = openElement(name, attributes, current, look);
      allow('htmlElement');
    },
    onclosetag(name): void {
      takeText();
      const parent = parents.pop();
      if (!parent) return;
      const isShown = side === 'answer' || !isHidden(name, current.attributes, look.styles);
      const piece =
        isShown && (name === 'anki-mathjax' ? formulaOf(current, parent, formulas) : closed(current, parent, find));
      if (piece) parent.text = parent.isCode ? parent.text + piece : markup.joined(parent.text, piece);
      if (parent.text.length > maxHtml) throw new Skip(tooLong);
      current = parent;
    },
    onend: takeText,
  }).end(withFormulas(html, find, look.macros));
  if (current.text.length > maxSide && markup.normalizeWhitespace(current.text).length > maxSide)
    throw new Skip(tooLong);
  return markup.withFormulasAtMarks(
    uncounted(() => markup.finished(current.text)),
    formulas,
  );
}

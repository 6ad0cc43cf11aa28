// Renders a learner's Markdown. Cards come from strangers' files too, so HTML stays text and nothing loads from another
// host.
import MarkdownIt from 'markdown-it';
import { delimited, type Formula, formulaAt, markEnd, markStart } from './formulas.ts';
import { blankFor, type CardPart, type CardSides, joiner, type Side, withGap } from './gaps.ts';
import { shortened } from './import.ts';

const ownMedia = /^\/api\/media\/[\w-]+\.\w+$/;
const sound = /\.(mp3|ogg|oga|opus|wav|m4a|aac|flac|webm|mp4)$/i;

// These carry a gap through Markdown, also inside code. They are punctuation, so emphasis next to them still works.
const gapStart = '\u2e26';
const gapEnd = '\u2e27';
const gapEdge = /([\u2e26\u2e27])/g;
const withoutEdges = (text: string): string => text.replace(gapEdge, '');

// A line such as `[1]: page` would vanish as the definition of a link.
const parser = new MarkdownIt({ html: false, breaks: true }).disable('reference');
const { escapeHtml } = parser.utils;
const normalizeLink = parser.normalizeLink.bind(parser);
parser.normalizeLink = (address) => normalizeLink(withoutEdges(address));
parser.validateLink = (address) => /^(https?:|mailto:|\/)/i.test(address);

/** Without `side`, the HTML is for another program, and lacks what only our styles and scripts use. */
type Setting = { readonly side?: Side; isInLink?: boolean };
const settingOf = (env: unknown): Setting => env as Setting;
const { rules } = parser.renderer;

parser.inline.ruler.before('escape', 'formula', (state, isSilent) => {
  const formula = formulaAt(state.src, state.pos);
  if (!formula || formula.end > state.posMax) return false;
  if (!isSilent) Object.assign(state.push('formula', '', 0), { content: delimited(formula), meta: formula });
  state.pos = formula.end;
  return true;
});

const texText = (text: string): string =>
  `\\text{${text.replace(/[\\{}$&#^_%~]/g, (sign) => `\\char${sign.charCodeAt(0)}{}`)}}`;

/** The page shows the source until the browser has typeset `data-tex`. */
rules.formula = (tokens, at, _, env) => {
  const { side } = settingOf(env);
  const { content, meta } = tokens[at]!;
  // Anki would pass the joiner on to MathJax. In TeX, a space keeps two braces apart just as well.
  if (!side) return escapeHtml(content.replaceAll(joiner, ' '));
  const { tex, isDisplay } = meta as Formula;
  const marked = tex.replace(
    /\u2e26([^\u2e26\u2e27]*)\u2e27/g,
    (_, gap: string) => markStart + (side === 'question' ? texText(gap) : gap) + markEnd,
  );
  const data = `data-tex="${escapeHtml(withoutEdges(marked))}"${isDisplay ? ' data-display' : ''}`;
  return `<span ${data} dir="ltr" translate="no">${escapeHtml(content)}</span>`;
};

for (const name of ['link_open', 'link_close']) {
  rules[name] = (tokens, at, options, env, renderer) => {
    settingOf(env).isInLink = name === 'link_open';
    return renderer.renderToken(tokens, at, options);
  };
}

function pictureElsewhere(address: string, alt: string): string {
  const host = address.match(/^(?:https?:)?\/\/(?:[^/?#]*@)?(?:www\.)?([^/?#:]+)/i)?.[1];
  const label = shortened(alt);
  return `Picture${host ? ` on ${host}` : ''}${label && `: ${label}`}`;
}

rules.image = (tokens, at, options, env, renderer) => {
  const { side, isInLink } = settingOf(env);
  const source = String(tokens[at]?.attrGet('src') ?? '');
  const words = (tokens[at]?.children ?? [])
    .map((token) => (token.type === 'formula' ? token.content : renderer.renderInlineAsText([token], options, env)))
    .join('');
  const address = escapeHtml(source);
  const alt = escapeHtml(words);
  if (!ownMedia.test(source)) {
    const label = escapeHtml(pictureElsewhere(source, words));
    return isInLink ? label : `<a href="${address}">${label}</a>`;
  }
  if (sound.test(source)) return `<audio controls src="${address}" aria-label="${alt || 'Sound'}"></audio>`;
  const picture = `<img src="${address}" alt="${alt}">`;
  if (!side || isInLink) return picture;
  return `<button type="button" aria-label="Enlarge picture${alt && `: ${alt}`}">${picture}</button>`;
};

// A wide table scrolls, and the keyboard has to reach it for that.
rules.table_open = (_tokens, _at, _options, env) =>
  settingOf(env).side ? '<div role="group" aria-label="Table" tabindex="0" dir="auto"><table>\n' : '<table>\n';
rules.table_close = (_tokens, _at, _options, env) => (settingOf(env).side ? '</table></div>\n' : '</table>\n');

// Only the outermost blocks, because `dir="auto"` skips the text of children that have a `dir` themselves.
parser.core.ruler.push('direction', ({ tokens, env }) => {
  if (!settingOf(env).side) return;
  for (const token of tokens) if (token.level === 0 && token.nesting === 1) token.attrSet('dir', 'auto');
});

function render(markdown: string, setting: Setting): string {
  const html = parser.render(markdown, setting).trimEnd();
  return setting.side ? html.replaceAll('<code', '<code translate="no"') : html;
}

/** Plain HTML, as Anki takes it. Gaps and formulas pass through as text. */
export const htmlOf = (markdown: string): string => render(markdown, {});

/** A fence or a list marker works only at the start of its line, so the edges of a gap move inside it. */
function withEdgesInsideBlocks(markdown: string): string {
  return markdown
    .replace(/^\u2e26(`{3,}[^`\n]*\n|(?:[-*+>]|\d{1,9}\.|#{1,6}) )/gm, `$1${gapStart}`)
    .replace(/(\n`{3,})\u2e27/g, `${gapEnd}$1`);
}

/** Marks each run of text by itself, so the tags nest properly when a gap spans several elements. */
function withMarks(html: string): string {
  let isInGap = false;
  return html.replace(/<[^>]*>|[\u2e26\u2e27]|[^<\u2e26\u2e27]+/g, (part) => {
    const edge = part.match(gapEdge)?.at(-1);
    if (edge) isInGap = edge === gapStart;
    if (isInGap && part.startsWith('<span data-tex')) return part.replace('<span', '<span class="gap"');
    if (edge || part.startsWith('<')) return withoutEdges(part);
    return isInGap && part.trim() ? `<mark>${part}</mark>` : part;
  });
}

/** One part of an own card, as HTML that is safe to put into a page. */
export function sideHtml({ question, answer, own }: CardSides, part: CardPart): string {
  const side = part === 'question' ? part : 'answer';
  const back = (): string => render(answer, { side });
  if (part === 'back' || (part === 'answer' && !own?.gap)) return back();
  if (!own?.gap) return render(question, { side });
  const show = (text: string, hint: string): string => gapStart + (side === 'answer' ? text : blankFor(hint)) + gapEnd;
  const front = withMarks(render(withEdgesInsideBlocks(withGap(question, own.gap, show)), { side }));
  return part === 'answer' ? front + back() : front;
}

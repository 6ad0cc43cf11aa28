// Renders a learner's Markdown. Cards come from strangers' files too, so HTML stays text and nothing loads from another
// host.
import MarkdownIt from 'markdown-it';
import { blankFor, type CardSides, type Side, withGap } from './gaps.ts';

const ownMedia = /^\/api\/media\/[\w-]+\.\w+$/;
const sound = /\.(mp3|ogg|oga|opus|wav|m4a|aac|flac|webm|mp4)$/i;

// These carry a gap through Markdown, also inside code. They are punctuation, so emphasis next to them still works.
const [gapStart, gapEnd] = ['\u2e26', '\u2e27'];
const gapEdge = /([\u2e26\u2e27])/g;
const withoutEdges = (text: string): string => text.replace(gapEdge, '');

// A line such as `[1]: page` would vanish as the definition of a link.
const parser = new MarkdownIt({ html: false, breaks: true }).disable('reference');
const { escapeHtml } = parser.utils;
const normalizeLink = parser.normalizeLink.bind(parser);
parser.normalizeLink = (address) => normalizeLink(withoutEdges(address));
parser.validateLink = (address) => /^(https?:|mailto:|\/)/i.test(address);

parser.renderer.rules.image = (tokens, at, options, env, renderer) => {
  const address = escapeHtml(String(tokens[at]?.attrGet('src') ?? ''));
  const alt = escapeHtml(renderer.renderInlineAsText(tokens[at]?.children ?? [], options, env));
  if (!ownMedia.test(address)) return `<a href="${address}">${alt || address}</a>`;
  if (sound.test(address)) return `<audio controls src="${address}" aria-label="${alt || 'Sound'}"></audio>`;
  return `<img src="${address}" alt="${alt}">`;
};

/** HTML that is safe to put into a page. The syntax of gaps passes through as text. */
export function htmlOf(markdown: string): string {
  return parser.render(markdown).trimEnd();
}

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
    if (edge || part.startsWith('<')) return withoutEdges(part);
    return isInGap && part.trim() ? `<mark>${part}</mark>` : part;
  });
}

/** One side of an own card. The answer to a gap is the whole text with the gap filled, then the back. */
export function sideHtml({ question, answer, own }: CardSides, side: Side): string {
  if (!own?.gap) return htmlOf(side === 'question' ? question : answer);
  const show = (text: string, hint: string): string => gapStart + (side === 'answer' ? text : blankFor(hint)) + gapEnd;
  const front = withMarks(htmlOf(withEdgesInsideBlocks(withGap(question, own.gap, show))));
  return side === 'answer' ? front + htmlOf(answer) : front;
}

// A browser shows only the summary of a closed <details>. Our cards have no folds, so on a front the rest would give
// the answer away. It moves to the back.
import { Parser } from 'htmlparser2';
import { gapsIn, type Side } from '#lib/cards/gaps.ts';
import { Skip, tooLong } from '#lib/node/reading/refusal.ts';
import { maxDepth, tooDeep } from './html.ts';
import { maxHtml } from './template.ts';

/** The source of a front: all of it, what shows at first, and what its folds hide. */
export type SplitFront = { readonly whole: string; readonly shown: string; readonly folded: readonly string[] };

type Span = readonly [start: number, end: number];
type Element = { readonly isFold: boolean; readonly start: number; readonly innerStart: number; summary?: Span };

/** In the order of the text. A fold with a gap stays open, since the gap hides its own answer. */
function foldedSpans(html: string): readonly Span[] {
  const spans: Span[] = [];
  const parents: Element[] = [];
  let isAtEnd = false;
  const parser: Parser = new Parser({
    onopentag(name, attributes): void {
      const isFold = name === 'details' && !('open' in attributes);
      parents.push({ isFold, start: parser.startIndex, innerStart: parser.endIndex + 1 });
      if (parents.length > maxDepth) throw new Skip(tooDeep);
    },
    onclosetag(name, isImplied): void {
      const element = parents.pop();
      if (!element) return;
      const { isFold, start, innerStart, summary } = element;
      const end = isAtEnd ? html.length : parser.startIndex;
      const parent = parents.at(-1);
      if (name === 'summary' && parent && !isAtEnd) parent.summary ??= [start, isImplied ? end : parser.endIndex + 1];
      // Without an end or a summary, the tag is a word of its sentence.
      if (!isFold || (isImplied && !summary)) return;
      const before: Span = [innerStart, summary?.[0] ?? end];
      const after: Span = [summary?.[1] ?? end, end];
      if (gapsIn(html.slice(...before) + html.slice(...after)).length === 0) spans.push(before, after);
    },
  });
  parser.write(html);
  isAtEnd = true;
  parser.end();
  return spans.filter(([start, end]) => start < end).sort(([one], [other]) => one - other);
}

/** `html` is `whole` with anything blanked that only looks like tags, such as Markdown's code. */
export function splitFront(whole: string, html = whole): SplitFront {
  if (!/<details/i.test(html)) return { whole, shown: whole, folded: [] };
  if (html.length > maxHtml) throw new Skip(tooLong);
  const folded: string[] = [];
  let shown = '';
  let done = 0;
  for (const [start, end] of foldedSpans(html)) {
    // An inner fold has moved with its outer one.
    if (start < done) continue;
    shown += whole.slice(done, start);
    folded.push(whole.slice(start, end).trim());
    done = end;
  }
  return { whole, shown: shown + whole.slice(done), folded };
}

/** Many templates repeat the question above the answer. */
export const withoutQuestion = (back: string, front: string): string =>
  back.startsWith(`${front}\n`) ? back.slice(front.length).trim() : back;

export const paragraphs = (parts: readonly string[]): string => parts.filter(Boolean).join('\n\n');

/** Emphasis is dropped where Markdown cannot say it, so it does not count. */
const wordsOf = (markdown: string): string => ` ${markdown.replace(/(?<!\\)\*/g, '')} `.replace(/\s+/g, ' ');

/** Both sides as Markdown, which `back` is already. */
export function unfoldCard(
  parts: readonly SplitFront[],
  back: string,
  convert: (source: string, side: Side) => string,
): { readonly front: string; readonly back: string } {
  const wholeAs = (side: Side): string => paragraphs(parts.map(({ whole }) => convert(whole, side)));
  const front = paragraphs(parts.map(({ shown }) => convert(shown, 'question')));
  // If nothing else shows, the fold holds the question.
  if (!front) return { front: wholeAs('question'), back };
  const moved = parts.flatMap(({ folded }) => folded.map((source) => convert(source, 'answer')));
  // Decks made from Notion repeat the whole fold above the answer.
  const own = moved.length > 0 ? withoutQuestion(back, wholeAs('question')) : back;
  const said = wordsOf(own);
  const answer = paragraphs([own, ...moved.filter((text) => !said.includes(wordsOf(text)))]);
  if (answer || gapsIn(front).length > 0) return { front, back: answer };
  // The only answer may be a hidden element that a script reveals.
  const revealed = wholeAs('answer');
  return { front, back: revealed === front ? '' : withoutQuestion(revealed, front) };
}

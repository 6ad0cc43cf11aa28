// Reads the cards of a note in Markdown or plain text. Those of Obsidian's plugin Spaced Repetition stand among prose:
// `question::answer`, a paragraph that a line `?` divides, or one with `==gaps==`.
import { gapText } from '#lib/cards/gaps.ts';
import { type Losses, leaveOut } from '#lib/cards/import.ts';
import { allow, uncounted } from '#lib/node/reading/cpu-budget.ts';
import { withAnswerBlocks } from './answer-blocks.ts';
import { type CellFormat, hasGap } from './cell.ts';
import { type NoteLine, noteLines } from './note-lines.ts';
import { asks, isHeading, questionCards, termCards } from './questions.ts';
import { addRow, type TextRow, typedRow } from './rows.ts';
import { unmask } from './wiki-links.ts';

type Lines = readonly NoteLine[];

const divider = /^\?\??$/;
const tagsOnly = /^(#[^\s#]+ *){1,20}$/;
/** The first pattern passes over code. A hint and a number may follow a gap. */
const highlight =
  /`[^`]*`|(?<![\w=])==(?![\s=])(.{1,500}?)(?<![\s=])==(?![\w=])(?:\^\[([^[\]]*)\])?(?:\[\^([1-9]\d?)\])?/g;

const isProse = ({ kind, style, text }: NoteLine): boolean =>
  kind === 'code' || (kind === 'text' && !isHeading(style) && !tagsOnly.test(text));

/** Changes each highlight outside code. */
function textWith(lines: Lines, change: (words: string, hint?: string, number?: string) => string): string {
  const changed = (text: string): string =>
    text.replace(highlight, (whole, words, hint, number) => (words ? change(words, hint, number) : whole));
  return lines.map(({ kind, text }) => (kind === 'code' ? text : changed(text))).join('\n');
}

const withBold = (lines: Lines): string => textWith(lines, (words) => `**${words}**`).trim();

const sourceOf = (lines: Lines): string => lines.map(({ text, source = text }) => source).join('\n');

function withGaps(lines: Lines): string {
  let gaps = 0;
  return textWith(lines, (words, hint, number) => gapText(Number(number ?? ++gaps), words, hint));
}

/** `line` is the number of the paragraph's first line. With `??` or `:::`, the answer is asked too. */
function paragraphCards(paragraph: Lines, line: number): readonly TextRow[] {
  const middle = paragraph.findIndex(({ kind, text }) => kind === 'text' && divider.test(text));
  const lineCount = paragraph.length;
  if (middle > 0) {
    const cells = [paragraph.slice(0, middle), paragraph.slice(middle + 1)].map(withBold);
    const source = sourceOf(paragraph.slice(0, middle));
    return [{ line, lineCount, cells, source, isReversed: paragraph[middle]!.text === '??' }];
  }
  const text = withGaps(paragraph);
  return text === textWith(paragraph, () => '') ? [] : [{ line, lineCount, cells: [text] }];
}

function obsidianCards(lines: Lines, hasColons: boolean): readonly TextRow[] {
  const cards: TextRow[] = [];
  let start = 0;
  let isDivided = false;
  for (let at = 0; at <= lines.length; at += 1) {
    const line = lines[at];
    const isText = line?.kind === 'text';
    const row = isText && !isDivided && typedRow([withBold([line])], 0, '::');
    const isCard = row && ((hasColons && row.cells.length > 1) || hasGap(line.text));
    isDivided ||= isText && at > start && divider.test(line.text);
    if (line && isProse(line) && !isCard) continue;
    for (const card of paragraphCards(lines.slice(start, at), start + 1)) addRow(cards, card);
    if (isCard) {
      const [source] = typedRow([sourceOf([line]).replace(/<!--SR:[^<>]*>/g, '')], 0, '::').cells;
      addRow(cards, { ...row, cells: row.cells.map((cell) => cell.trim()), source, line: at + 1 });
    }
    start = at + 1;
    isDivided = false;
  }
  return cards;
}

/** These signs are Obsidian's alone, whereas `::` is also C++. */
const isObsidian = ({ kind, text }: NoteLine): boolean => kind === 'text' && /\? ?::|^\?\??$|^#flashcards\b/.test(text);

/** Whether it has both labels, or is a heading that asks. Its `::` is then code, unless it is a list of such cards. */
function isWholeCard([first, ...rest]: Lines): boolean {
  if (first!.label) return rest.some(({ label }) => label);
  const answer = rest.filter(isProse);
  const isList = answer.length > 1 && answer.every(({ text }) => text.includes('::'));
  return isHeading(first!.style) && asks(first!) && answer.length > 0 && !isList;
}

/** The cards that are marked as such beyond doubt. Whole cards count before Obsidian's signs. */
function markedCards(lines: Lines, hasColons: boolean): readonly TextRow[] {
  const questions = questionCards(lines.map((line) => (isObsidian(line) ? { kind: 'rule', text: line.text } : line)));
  if (!hasColons && !lines.some(isObsidian)) return questions;
  const whole = questions.filter(({ line, lineCount }) => {
    const end = line - 1 + lineCount;
    // The last lines of the card may be the question of Obsidian's next one.
    const isCut = !lines[line - 1]!.label && divider.test(lines[end]?.text ?? '');
    return !isCut && isWholeCard(lines.slice(line - 1, end));
  });
  const inWhole = linesIn(whole);
  const others = obsidianCards(
    lines.map((line, at) => (inWhole.has(at) ? { kind: 'blank', text: '' } : line)),
    true,
  );
  return others.length > 0 ? [...whole, ...others].sort((one, other) => one.line - other.line) : questions;
}

/** The positions of the lines that these cards take. */
function linesIn(cards: readonly TextRow[]): ReadonlySet<number> {
  const taken = new Set<number>();
  for (const { line, lineCount } of cards) for (let at = 0; at < lineCount; at += 1) taken.add(line - 1 + at);
  return taken;
}

const hasCard = (rows: readonly TextRow[]): boolean =>
  rows.some(({ cells: [front = '', back] }) => back || hasGap(front));

/** Whether marked cards take most of these lines, apart from headings and rules. */
export function isMostlyCards(texts: readonly string[]): boolean {
  const lines = noteLines(texts, { skipped: [], omitted: [] });
  const cards = markedCards(lines, false).filter(({ cells }) => cells[1]);
  return linesIn(cards).size > lines.filter(isProse).length / 2;
}

function cardsOf(lines: Lines, hasColons: boolean): readonly TextRow[] {
  const marked = markedCards(lines, hasColons);
  if (hasCard(marked)) return marked;
  const withGaps = obsidianCards(lines, false);
  return hasCard(withGaps) ? withGaps : termCards(lines);
}

/** With `hasColons`, `::` divides cards also without other signs of Obsidian. */
export function noteRows(
  texts: readonly string[],
  hasColons: boolean,
  format: CellFormat,
  losses: Losses,
): readonly TextRow[] {
  const lines = noteLines(texts, losses);
  const cards = uncounted(() => cardsOf(format === 'markdown' ? withAnswerBlocks(lines) : lines, hasColons));
  if (!hasCard(cards)) return [];
  const taken = linesIn(cards);
  for (const [at, line] of lines.entries()) {
    allow('row');
    const isLost = !taken.has(at) && (isProse(line) || asks(line)) && !/^\s*<[^<>]*>(<\/a>)?$/.test(line.text);
    if (isLost) leaveOut(losses.omitted, 'Lines outside the cards', unmask(line.text.trim(), ':'));
  }
  return cards.map((card) => ({ ...card, cells: card.cells.map((cell) => unmask(cell, ':')) }));
}

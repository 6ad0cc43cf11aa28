// Finds the cards of a note whose questions have a label such as `Q:`, or are its titles.
import { type NoteLine, sidesInLine, type TitleStyle, titleStyles } from './note-lines.ts';
import { addRow, type TextRow } from './rows.ts';

type Lines = readonly NoteLine[];

export const isHeading = (style?: TitleStyle): boolean => style?.[0] === 'h';
const rankOf = (style?: TitleStyle): number => (style ? titleStyles.indexOf(style) : titleStyles.length);

export const asks = ({ words = '' }: NoteLine): boolean =>
  /[?？؟](?!\w)|^(explain|describe|compare|define) /i.test(words);

/** In a multiple choice, `A.` is followed by `B.` In a run of two clients, `A:` also follows `B:`. */
function isAnswerLabel(lines: Lines, at: number): boolean {
  const isOption = (letter: string, line?: NoteLine): boolean =>
    line?.text.match(/^[\s>*_-]*([ab])[*_]*[.):]/i)?.[1]?.toLowerCase() === letter;
  const next = lines[at + (lines[at + 1]?.kind === 'blank' ? 2 : 1)];
  const isBesideB = isOption('b', next) || /^[\s>*_-]*b[*_]*:/i.test(lines[at - 1]?.text ?? '');
  return lines[at]!.label === 'answer' && !(isOption('a', lines[at]) && isBesideB);
}

/** The label or title without its marks, and the lines below it without the indentation or quote that they share. */
function textOf([first, ...rest]: Lines): string {
  const isQuoted = rest.every(({ text }) => /^\s*>|^$/.test(text)) && /^\s*>/.test(first?.text ?? '');
  const texts = rest.map(({ text }) => (isQuoted ? text.replace(/^\s*> ?/, '') : text));
  const indent = texts.reduce((least, text) => (text.trim() ? Math.min(least, text.search(/\S/)) : least), 8);
  // After an empty line, the indentation may mark code.
  const isCode = first?.words && /^[*_]*\p{L}/u.test(first.text) && !texts[0];
  return [first?.words ?? '', ...texts.map((text) => text.slice(isCode ? 0 : indent))].join('\n').trim();
}

/** Without the label of an answer, the first line is the question. */
function sidesOf(lines: Lines): readonly string[] {
  const [first, ...rest] = lines as [NoteLine, ...NoteLine[]];
  const middle = lines.findIndex((_, at) => at > 0 && isAnswerLabel(lines, at));
  if (middle > 0) return [textOf(lines.slice(0, middle)), textOf(lines.slice(middle))];
  const [question, sameLine = first.text.split(/<\/summary>/i)[1] ?? ''] = sidesInLine(first.words!, first.text);
  return [question.trim(), textOf([{ ...first, words: sameLine.trim() }, ...rest])];
}

/** A card ends at the next question, at a title that is not below its own, or at a rule after its answer. */
function cardsAt(lines: Lines, isQuestion: (line: NoteLine) => boolean): TextRow[] {
  const cards: TextRow[] = [];
  for (let start = 0; start < lines.length; start += 1) {
    const first = lines[start]!;
    if (first.label !== 'question' && (first.label || !isQuestion(first))) continue;
    const lowest = first.label && !isHeading(first.style) ? rankOf('h6') : rankOf(first.style);
    let end = start + 1;
    for (let hasAnswer = false; end < lines.length; end += 1) {
      const line = lines[end]!;
      const isNext = isHeading(line.style) || isQuestion(line);
      if (line.label === 'question' || (line.kind === 'rule' && (hasAnswer || first.label))) break;
      if (!line.label && isNext && rankOf(line.style) <= lowest) break;
      if (first.style === 'summary' && /<\/details>$/i.test(lines[end - 1]!.text)) break;
      hasAnswer ||= line.kind === 'text' || line.kind === 'code';
    }
    addRow(cards, { line: start + 1, lineCount: end - start, cells: sidesOf(lines.slice(start, end)) });
    start = end - 1;
  }
  return cards;
}

const answered = (cards: readonly TextRow[]): number => cards.filter(({ cells }) => cells[1]).length;

const mostAnswered = (readings: readonly TextRow[][]): TextRow[] =>
  readings.reduce((best, cards) => (answered(cards) > answered(best) ? cards : best));

/** For each style, the titles of the note that have it and no label. */
const titlesOf = (lines: Lines): readonly Lines[] =>
  titleStyles
    .map((style) => lines.filter((line) => line.style === style && !line.label))
    .filter((titles) => titles.length > 0);

/** The titles that ask something, have a labelled answer, or have the next number after such a title. */
function askingTitles(lines: Lines): ReadonlySet<NoteLine> {
  const asking = new Set<NoteLine>();
  let last: NoteLine | undefined;
  let nextNumber = Number.NaN;
  for (const [at, line] of lines.entries()) {
    if (last && isAnswerLabel(lines, at)) asking.add(last);
    if (line.label ? line.label === 'answer' : !line.style) continue;
    last = line;
    const number = Number(line.text.match(/^\**(\d+)[.)]/)?.[1]);
    if (asks(line) || number === nextNumber) asking.add(line);
    if (number) nextNumber = asking.has(line) ? number + 1 : Number.NaN;
  }
  return asking;
}

/** The headings that ask something and stand outside these cards, each with its text up to the next card. */
function withOuterQuestions(lines: Lines, cards: readonly TextRow[]): readonly TextRow[] {
  const outer = [0, ...cards.map(({ line, lineCount }) => line - 1 + lineCount)].flatMap((start, at) => {
    const between = lines.slice(start, (cards[at]?.line ?? lines.length + 1) - 1);
    return cardsAt(between, (line) => isHeading(line.style) && asks(line))
      .filter(({ cells }) => cells[1])
      .map((card) => ({ ...card, line: card.line + start }));
  });
  return [...cards, ...outer].sort((one, other) => one.line - other.line);
}

/** The labelled questions, and the titles of one style if a third of them ask something. */
export function questionCards(lines: Lines): readonly TextRow[] {
  const asking = askingTitles(lines);
  const isAsking = (line: NoteLine): boolean => asking.has(line);
  const askedIn = (titles: Lines): number => titles.filter(isAsking).length;
  const readings = titlesOf(lines)
    .filter((titles) => askedIn(titles) >= titles.length / 3)
    // Lower headings that ask no more than higher ones are parts of the answers.
    .filter(
      (titles, at, all) =>
        !isHeading(titles[0]!.style) || all.slice(0, at).every((higher) => askedIn(higher) < askedIn(titles)),
    )
    .map((titles) => {
      const { style } = titles[0]!;
      // Answers have numbered and bold lines too.
      const isQuestion = (line: NoteLine): boolean =>
        line.style === style && (isHeading(style) || style === 'summary' || isAsking(line));
      return cardsAt(lines, isQuestion);
    });
  const labelled = cardsAt(lines, () => false);
  const best = mostAnswered([labelled, ...readings.filter((cards) => answered(cards) >= 2 * answered(labelled))]);
  return best === labelled ? labelled : withOuterQuestions(lines, best);
}

/** A glossary has terms for titles. An article looks the same, so the learner decides in the preview. */
export function termCards(lines: Lines): readonly TextRow[] {
  const styles = titlesOf(lines).flatMap(([title]) => (title!.style === 'number' ? [] : title!.style));
  const cards = mostAnswered([[], ...styles.map((style) => cardsAt(lines, (line) => line.style === style))]);
  return answered(cards) >= 2 ? cards : [];
}

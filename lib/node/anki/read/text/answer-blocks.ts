// Keeps the code or quote that opens an answer in a Markdown file. Both depend on the start of their line, which a cell
// does not have: it loses its indentation, and in a table or after `A:` its `>` means “more than”.
import type { NoteLine } from './note-lines.ts';
import { asks, isHeading } from './questions.ts';

type Lines = readonly NoteLine[];

const indentation = /^( {4}|\t)/;
/** People indent these without meaning code. */
const ownMarks = /^\s*([-*+>] |\d+[.)] |```|~~~|\||!\[|<(details|summary|img|p|ul|ol)\b)/;
const callOrAssignment = /^\s*[\w.]+(\(| = )/;

const opensPart = ({ text, label, style }: NoteLine): boolean => Boolean(label || style) && !/^\s/.test(text);

/** Below an item of a list, indentation only continues the item. */
function isIndentedCode(title: NoteLine, block: Lines, followsBlank: boolean): boolean {
  const [first] = block;
  if (!first || ownMarks.test(first.text) || ownMarks.test(title.text)) return false;
  const isQuestion = title.label || asks(title);
  const isCard = ({ label, text }: NoteLine): boolean => Boolean(label) || (!isQuestion && /::|==\w|\?$/.test(text));
  if (block.some((line) => line.kind === 'code' || isCard(line))) return false;
  return followsBlank || isHeading(title.style) || callOrAssignment.test(first.text);
}

/** The marks share the first and last line, so that line numbers stay right. */
const fenced = (block: Lines): Lines =>
  block.map(({ text, source = text }, at) => ({
    kind: 'code',
    text: `${at === 0 ? '```\n' : ''}${source.replace(indentation, '')}${at === block.length - 1 ? '\n```' : ''}`,
  }));

function answerBelow(title: NoteLine, body: Lines): Lines {
  const start = body.findIndex(({ text }) => text);
  const first = body[start];
  if (!first || (title.label === 'answer' && title.words)) return body;
  const isAlone = body.every((line) => line === first || line.kind === 'blank' || line.kind === 'rule');
  // An empty second line marks the quote.
  if (isAlone && /^> (?!.*::)/.test(first.text) && !title.text.startsWith('>'))
    return body.with(start, { ...first, text: `${first.text}\n>` });
  const after = body.findIndex(({ text }) => text && !indentation.test(text));
  const end = body.findLastIndex(({ text }, at) => text && (after < 0 || at < after)) + 1;
  const block = body.slice(start, end);
  return isIndentedCode(title, block, start > 0)
    ? [...body.slice(0, start), ...fenced(block), ...body.slice(end)]
    : body;
}

export function withAnswerBlocks(lines: Lines): Lines {
  const starts = [...lines.keys()].filter((at) => at === 0 || opensPart(lines[at]!));
  return starts.flatMap((start, at) => {
    const end = starts[at + 1] ?? lines.length;
    const title = lines[start]!;
    const body = lines.slice(start + 1, end);
    // Before the label of an answer, these lines belong to the question, by which a later import knows the card.
    const isAnswer = opensPart(title) && lines[end]?.label !== 'answer';
    return [title, ...(isAnswer ? answerBelow(title, body) : body)];
  });
}

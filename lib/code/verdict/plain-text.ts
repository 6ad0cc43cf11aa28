// A verdict as lines for a terminal.
import { type Checked, type CodeFinding, type Rejected, troubleWords } from '../question.ts';
import { limitWords } from './causes.ts';
import { goalLines, guaranteeWords } from './guarantee-words.ts';
import {
  asSentence,
  bugsHeadline,
  obstaclesOf,
  readingLines,
  rejectedHeadline,
  sourceOf,
  verdictOf,
  verdictTitles,
  type WordedBug,
} from './verdict.ts';

const indented = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`);
const part = (title: string, lines: readonly string[]): readonly string[] =>
  lines.length > 0 ? ['', title, ...indented(lines)] : [];
const lessonLine = (lesson: string): string => `Lesson: /lessons/${lesson}`;

/** The headline, and then each bug with its run and its repair. */
export function bugLines(bugs: readonly WordedBug[], isMore: boolean): readonly string[] {
  const blocks = bugs.flatMap(({ title, steps, details, effects, repair, lesson }) => {
    const width = Math.max(0, ...steps.map(({ place }) => place.length));
    const told = [
      ...steps.map(({ place, words }) => `${place.padEnd(width)}  ${words}`),
      ...details,
      '',
      ...(repair && lesson ? [`${verdictTitles.repair}: ${repair}`, lessonLine(lesson)] : []),
      ...(effects.length > 0 ? [`${verdictTitles.effects}: ${effects.join(' ')}`] : []),
    ];
    return ['', ...(bugs.length > 1 ? [asSentence(title)] : []), ...indented(told).map((line) => line.trimEnd())];
  });
  return [bugsHeadline(bugs, isMore), ...blocks];
}

/** What is no bug, but is not told by a verdict on one guarantee. */
export function asideLines(outcome: Checked): readonly string[] {
  const { gaps, remarks, limits } = verdictOf(outcome);
  const { reading } = outcome;
  const others =
    reading?.otherEntries.map((entry) => `--entry ${/^[\w.,]+$/.test(entry) ? entry : `'${entry}'`}`) ?? [];
  const aboutLimits = [limitWords.note, ...goalLines(limits, 'broken'), lessonLine(limitWords.lesson)];
  return [
    ...part(verdictTitles.gaps, gaps),
    ...part(verdictTitles.remarks, remarks),
    ...part(verdictTitles.limits, limits.length > 0 ? aboutLimits : []),
    ...part(verdictTitles.reading, [
      ...(reading ? readingLines(reading) : []),
      ...(others.length > 0 ? [`To call another, add ${others.join(' or ')}.`] : []),
    ]),
  ];
}

/** All that follows the bugs. */
export function closingLines(outcome: Checked): readonly string[] {
  const { undecided, held } = verdictOf(outcome);
  return [
    ...part(verdictTitles.undecided, undecided),
    ...asideLines(outcome),
    ...part(verdictTitles.held, held),
    ...part(verdictTitles.bounds, outcome.bounds),
  ];
}

/** One line for each fault, while the search goes on. */
export function heldLines(findings: readonly CodeFinding[]): readonly string[] {
  return [...new Set(findings.map(({ trouble }) => trouble))].map((trouble) => {
    const own = findings.filter((one) => one.trouble === trouble);
    const held = own.map(({ guarantee }) => guaranteeWords[guarantee].held.toLowerCase());
    return `Holds so far, with ${troubleWords[trouble]}: ${held.join('; ')}`;
  });
}

/** Each obstacle begins with its file and line, as editors expect. `pathOf` gets null for the main file. */
export function rejectionLines(rejected: Rejected, pathOf: (file: string | null) => string): readonly string[] {
  const { wrapper, reading, files = reading?.files ?? [] } = rejected;
  const obstacles = obstaclesOf(rejected).map(({ line, words }) => {
    const source = line === null ? null : sourceOf(line, { files });
    return `${pathOf(source?.file ?? null)}${source ? `:${source.line}` : ''}: ${words}`;
  });
  return [
    rejectedHeadline,
    ...obstacles,
    ...asideLines({ kind: 'checked', findings: [], bounds: [], warnings: [], reading }),
    ...(wrapper ? ['', `${verdictTitles.wrapper}:`, '', wrapper.trim()] : []),
  ];
}

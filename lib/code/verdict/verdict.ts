// The verdict on a lock in words. The page and the terminal only arrange them.
import type { BrokenRun, Checked, CodeFault, LockReading, Rejected, ViolatedFinding } from '../question.ts';
import { bugsOf, harmlessOf, type LockBug } from './bugs.ts';
import { goalLines, troublesText } from './guarantee-words.ts';

export type WordedBug = LockBug & {
  /** Such as “line 37: A deletes B’s lock”. */
  readonly title: string;
  readonly foundWith?: string;
  readonly steps: readonly { readonly place: string; readonly words: string }[];
  /** Each guarantee that it breaks, with the faults. */
  readonly effects: readonly string[];
};

export type LockVerdict = {
  readonly kind: 'bug' | 'no-bug' | 'partly' | 'undecided';
  readonly headline: string;
  readonly bugs: readonly WordedBug[];
  /** Flaws that are no bugs. */
  readonly remarks: readonly string[];
  /** What the search has left out. */
  readonly gaps: readonly string[];
  readonly undecided: readonly string[];
  readonly limits: readonly ViolatedFinding[];
  readonly held: readonly string[];
};

export const verdictTitles = {
  effects: 'What breaks',
  repair: 'Repair',
  remarks: 'Also worth mending',
  undecided: 'Not decided, so these may break',
  gaps: 'Not checked',
  limits: 'What no lease can prevent',
  reading: 'How the code was run',
  held: 'What held',
  bounds: 'What was searched',
  wrapper: 'Add a wrapper like this to the file, and make it call your lock',
} as const;

/** `file` is null for the main file. */
export function sourceOf(
  line: number,
  reading?: Pick<LockReading, 'files'>,
): { readonly file: string | null; readonly line: number } {
  const file = reading?.files.findLast(({ firstLine }) => firstLine <= line);
  return file ? { file: file.path, line: line - file.firstLine + 1 } : { file: null, line };
}

function placeOf(counted: number | null | undefined, reading?: LockReading): string {
  if (!counted) return '';
  const { file, line } = sourceOf(counted, reading);
  return file === null ? `line ${line}` : `${file}:${line}`;
}

export const withLocation = ({ line, words }: CodeFault, reading?: LockReading): string =>
  line === null ? words : `${placeOf(line, reading)}: ${words}`;

/** A path keeps its case. */
export const asSentence = (words: string): string => words.replace(/^[a-z](?=[a-z]* )/, (first) => first.toUpperCase());

/** `isMore`: other bugs have been announced before. */
export function bugsHeadline(bugs: readonly WordedBug[], isMore = false): string {
  const number = `${bugs.length} ${isMore ? 'more ' : ''}${bugs.length === 1 ? 'bug' : 'bugs'}`;
  const version = bugs[0]?.foundWith ? ` (found with ${bugs[0].foundWith})` : '';
  return `${number}${bugs[0]?.line === null ? ':' : ','} ${bugs.map(({ title }) => title).join('; ')}${version}`;
}

function stepsOf({ frames }: BrokenRun, reading?: LockReading): WordedBug['steps'] {
  return frames.map(({ words, cursors }, at) => {
    const subject = cursors.find(({ who }) => words.match(/\b[A-D]\b/)?.[0] === who);
    return { place: at < frames.length - 1 ? placeOf(subject?.line, reading) : '', words };
  });
}

const maxNamedInHeadline = 3;
const gapAdvice = ({ unrun = [] }: Checked): string =>
  `The rest showed no bug. Review this part yourself${unrun.length > 0 ? ', or call it from a function `fencepost(ctx, work)` in the file' : ''}.`;
const all = new Intl.ListFormat('en-GB');

const sharedClauses = ({ sharedSettings: names = [] }: Partial<LockReading> = {}): readonly string[] =>
  names.length > 0 ? [`${all.format(names)} ${names.length > 1 ? 'are' : 'is'} the same in all processes`] : [];

export function gapsOf({ unrun = [], unjudged = [], reading }: Checked, maxNamed = unrun.length): readonly string[] {
  const places = unrun.map(({ name, line, isLoop }) => {
    if (isLoop) return `the repeat of the work at ${placeOf(line, reading)}`;
    const { file } = sourceOf(line, reading);
    return name ? `${name}${file ? ` in ${file}` : ''}` : placeOf(line, reading);
  });
  const more = places.length > maxNamed ? [`${places.length - maxNamed} more`] : [];
  const never = places.length > 0 ? [`${all.format([...places.slice(0, maxNamed), ...more])} never ran`] : [];
  const others = unjudged.map(({ line, words }) => `${placeOf(line, reading) || 'the code'} ${words}`);
  return [...never, ...others, ...(reading?.gaps ?? [])];
}

export function verdictOf(outcome: Checked): LockVerdict {
  const { findings, warnings, reading, isPartial } = outcome;
  const bugs = bugsOf(outcome).map((bug) => ({
    ...bug,
    title: withLocation({ line: bug.line, words: bug.happens }, reading),
    foundWith: reading?.foundWith,
    steps: bug.findings[0] ? stepsOf(bug.findings[0].run, reading) : [],
    // The lock itself is free then.
    effects:
      bug.cause === 'endless-call'
        ? [`A client waits forever, with ${troublesText(bug.findings)}.`]
        : goalLines(bug.findings, 'broken'),
  }));
  const ofKind = (kind: string): readonly string[] =>
    goalLines(
      findings.filter((one) => one.kind === kind),
      'held',
    );
  const undecided = ofKind('unknown');
  const reason = isPartial ? 'the search has not ended' : undecided.length > 0 && 'the search reached its limit';
  const conditions = [
    ...(reading?.isClientGuessed ? [`the client is ${reading.client}`] : []),
    ...(reading?.owners ?? []).map((name) => `${name} differs for each call`),
    ...sharedClauses(reading),
  ];
  const noBug = [
    'No bug found',
    reading?.assumptions?.length && ', but a setting can turn the lock off',
    conditions.length > 0 && ` (if ${all.format(conditions)})`,
  ]
    .filter(Boolean)
    .join('');
  const gaps = gapsOf(outcome, maxNamedInHeadline);
  const clean = gaps.length > 0 ? `Partly checked: ${gaps[0]}` : noBug;
  return {
    kind: bugs.length > 0 ? 'bug' : reason ? 'undecided' : gaps.length > 0 ? 'partly' : 'no-bug',
    headline: bugs.length > 0 ? bugsHeadline(bugs) : reason ? `No verdict: ${reason}` : clean,
    gaps:
      gaps.length > 0
        ? [
            ...gapsOf(outcome).map((gap) => `${gap.replace(/^(the|no|line|two) /, asSentence)}.`),
            ...(bugs.length > 0 || reason ? [] : [gapAdvice(outcome)]),
          ]
        : [],
    bugs,
    remarks: [...warnings.filter(({ cause }) => !cause), ...harmlessOf(outcome)].map((flaw) =>
      asSentence(withLocation(flaw, reading)),
    ),
    undecided,
    limits: findings.filter((one) => one.kind === 'violated').filter(({ isUnavoidable }) => isUnavoidable),
    held: ofKind('holds'),
  };
}

export const rejectedHeadline = 'No verdict: the code cannot be checked as it is';

export const obstaclesOf = (rejected: Rejected): readonly CodeFault[] => rejected.obstacles ?? [rejected];

const objectWords = {
  shared: 'One object served all calls of a process.',
  own: 'Each call had its own object. One object that several requests share was not checked.',
};

export function readingLines(reading: LockReading): readonly string[] {
  const { entry, client, standIns, objects, isInternal, assumptions = [], notes = [] } = reading;
  return [
    `Called ${entry}, with ${client} as the client.`,
    isInternal && 'It is not exported. The exported functions may choose another lock, and were not checked.',
    objects && objectWords[objects],
    ...assumptions,
    ...sharedClauses(reading).map((clause) => `Assumed that ${clause}.`),
    standIns.length > 0 && `These were not run, and got a stub that does nothing: ${standIns.join(', ')}.`,
    ...notes,
  ].filter((line) => typeof line === 'string');
}

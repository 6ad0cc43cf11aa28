// Turns findings and flaws into bugs. One mistake is one bug, however many guarantees it breaks under however many
// faults.
import type { Blame, BugCause, Checked, CodeFault, LockReading, ViolatedFinding } from '../question.ts';
import { wordsFor } from './causes.ts';
import { guaranteeWords } from './guarantee-words.ts';

export type LockBug = {
  /** The same for one mistake, also when a search has found more of its effects. */
  readonly id: string;
  readonly cause: BugCause;
  readonly line: number | null;
  /** Such as “A deletes B’s lock”. */
  readonly happens: string;
  /** Both are null if no cause is proved. */
  readonly repair: string | null;
  readonly lesson: string | null;
  /** The first has the run to show. Empty if only a flaw shows the bug. */
  readonly findings: readonly ViolatedFinding[];
  /** The words of the flaws that show it. */
  readonly details: readonly string[];
};

/** One repair mends both. */
const sameAs: Partial<Record<BugCause, BugCause>> = {
  'checked-release': 'blind-release',
  'missing-script': 'failed-release',
  'shared-owner': 'same-owner',
  'late-expiry': 'no-expiry',
  'failed-renewal': 'late-renewal',
  'stopped-renewal': 'late-renewal',
  'abandoned-wait': 'ignored-reply',
  'ignored-timeout': 'ignored-reply',
  'clock-token': 'late-token',
};

const asClause = (sentence: string): string =>
  sentence.replace(/\.( .*)?$/, '').replace(/^[A-Z](?=[a-z]| [a-z])/, (first) => first.toLowerCase());

function bugOf({ cause, line, who = 'A', whose = 'B' }: Blame, otherwise: string, reading?: LockReading): LockBug {
  const { happens, repair = null, lesson = null } = wordsFor(cause, reading) ?? {};
  const words = happens?.replace('WHOSE', whose).replace('WHO', who) ?? asClause(otherwise);
  return { id: sameAs[cause] ?? cause, cause, line, happens: words, repair, lesson, findings: [], details: [] };
}

const isHarmless = ({ guarantee, blame }: ViolatedFinding): boolean =>
  guarantee === 'only-owner-renews' && blame.cause === 'stray-expiry';

/** What breaks a guarantee, but does no harm. */
export function harmlessOf({ findings, reading }: Checked): readonly CodeFault[] {
  const found = findings.filter((one) => one.kind === 'violated').find(isHarmless);
  const bug = found && bugOf(found.blame, '', reading);
  return bug ? [{ line: bug.line, words: `${bug.happens}. ${bug.repair}` }] : [];
}

/** In the order of their lines. */
export function bugsOf({ findings, warnings, reading }: Checked): readonly LockBug[] {
  const ofRuns = findings
    .filter((one) => one.kind === 'violated')
    .filter((one) => !one.isUnavoidable && !isHarmless(one))
    .map((one) => ({ ...bugOf(one.blame, guaranteeWords[one.guarantee].broken, reading), findings: [one] }));
  const ofFlaws = warnings.flatMap(({ cause, line, words }) => {
    const bug = cause && { ...bugOf({ cause, line }, words, reading), details: [words] };
    return cause === 'other' && bug ? { ...bug, id: words } : (bug ?? []);
  });
  const named = [...ofRuns.filter(({ cause }) => cause !== 'other'), ...ofFlaws];
  // A takeover that is wrong by itself only comes sooner after a clock jump.
  const isTakeover = ({ cause, line }: LockBug): boolean =>
    cause === 'clocks' && named.some((one) => one.cause === 'takeover' && one.line === line);
  const explained = [
    ...named.filter((bug) => !isTakeover(bug)),
    ...named.filter(isTakeover).map((bug) => ({ ...bug, id: 'takeover' })),
  ];
  // A run without a known cause is taken to be an effect of a bug that has the same line, guarantee or fault.
  const unexplained = ofRuns
    .filter(({ cause }) => cause === 'other')
    .map((bug) => ({ ...bug, id: explained.find((known) => overlap(known, bug))?.id ?? bug.id }));
  const bugs = new Map<string, LockBug>();
  for (const bug of [...explained, ...unexplained]) {
    const known = bugs.get(bug.id);
    bugs.set(bug.id, known ? mergeBugs(known, bug) : bug);
  }
  return [...bugs.values()].sort((a, b) => (a.line ?? Number.MAX_VALUE) - (b.line ?? Number.MAX_VALUE));
}

const overlap = (one: LockBug, other: LockBug): boolean =>
  (one.line !== null && one.line === other.line) ||
  one.findings.some((a) => other.findings.some((b) => a.guarantee === b.guarantee || a.trouble === b.trouble));

const mergeBugs = (first: LockBug, later: LockBug): LockBug => ({
  ...first,
  line: first.line ?? later.line,
  findings: [...first.findings, ...later.findings],
  details: [...first.details, ...later.details],
});

// Checks a lock under each version of node-redis that its project leaves open, and keeps the worst result. Versions
// share one check unless its runs meet a difference between them.
import { CodeError } from '#lib/lock/index.ts';
import { openVersionsOf, versionNotesOf, versionsLike, versionWords } from '../entry/client-version.ts';
import { CannotRun } from '../entry/obstacles.ts';
import type { OpenedLock, VersionTrial } from '../entry/open-lock.ts';
import type { Checked, CheckOutcome, LockFiles, LockReading } from '../question.ts';
import { verdictOf } from '../verdict/verdict.ts';
import { rejectionOf } from './outcome.ts';

export type VersionCheck = {
  readonly lock: OpenedLock;
  /** An earlier version has a bug, so this check only adds a note. */
  readonly isAside: boolean;
  /** Adds the versions to an outcome, if they matter so far. */
  named(outcome: Checked): Checked;
};
type Check<Step> = (check: VersionCheck) => Generator<Step, Checked>;

type Result = {
  readonly versions: readonly number[];
  readonly outcome: CheckOutcome;
  /** The code cannot run with these versions at all, so they do not count. */
  readonly isUnfit: boolean;
  /** A method that the code needs, and that these versions lack. */
  readonly missing?: string;
  readonly lock?: OpenedLock;
};

const hasBug = ({ outcome }: Result): boolean => outcome.kind === 'checked' && verdictOf(outcome).kind === 'bug';

const ranks = { bug: 0, rejected: 1, undecided: 2, partly: 3, 'no-bug': 4, unfit: 5 };

const rankOf = ({ outcome, isUnfit }: Result): number =>
  ranks[outcome.kind === 'checked' ? verdictOf(outcome).kind : isUnfit ? 'unfit' : 'rejected'];

/** The caller closes each lock that `check` gets. The result has the one that its outcome is about. */
export function* checkEachVersion<Step>(
  first: OpenedLock,
  files: LockFiles,
  check: Check<Step>,
): Generator<Step, Pick<Result, 'outcome' | 'lock'>> {
  const open = openVersionsOf(files);
  const results: Result[] = [];
  let usesNodeRedis = false;
  for (const version of new Set([first.version, ...open])) {
    const left = open.filter((one) => !results.some(({ versions }) => versions.includes(one)));
    if (!left.includes(version)) continue;
    const trial: VersionTrial | undefined =
      version === first.version
        ? { lock: first, notes: versionNotesOf(first.sandbox), isUnfit: first.neverWorks === true }
        : first.tryVersion?.(version);
    if (!trial) break;
    let { lock, notes, isUnfit } = trial;
    let outcome: CheckOutcome;
    let isOver = false;
    if (lock instanceof CannotRun) outcome = rejectionOf(lock, first.reading);
    else {
      const { sandbox, reading } = lock;
      const named = (found: Checked): Checked => {
        notes = versionNotesOf(sandbox);
        const alike = versionsLike(version, notes, left);
        // Version 3 differs in every call, and can seldom run code for a later one.
        const matters = open.some((one) => one > 3 && !alike.includes(one));
        return matters
          ? { ...found, reading: { ...(found.reading ?? reading), foundWith: versionWords(alike) } }
          : found;
      };
      try {
        const checked = yield* check({ lock, named, isAside: results.some(hasBug) });
        isOver = checked.isPartial === true;
        outcome = isOver ? checked : named(checked);
      } catch (error) {
        if (!(error instanceof CodeError)) throw error;
        outcome = rejectionOf(error, reading);
        // After one of its limits, the interpreter may be of no more use.
        isOver = !isUnfit && !/^(\w*Error:|Redis answers)/.test(error.message);
        if (!isOver) notes = versionNotesOf(sandbox);
        isUnfit ||=
          error.message.startsWith('TypeError') && (notes.missing.length > 0 || version > 3 !== first.version > 3);
      }
    }
    usesNodeRedis ||= notes.changes.length > 0;
    const versions = versionsLike(version, notes, left);
    results.push({
      versions,
      outcome,
      isUnfit,
      missing: notes.missing[0],
      lock: lock instanceof CannotRun ? undefined : lock,
    });
    if (isOver) break;
  }
  const { outcome, lock } = results.reduce((worst, one) => (rankOf(one) < rankOf(worst) ? one : worst));
  if (!usesNodeRedis) return { outcome, lock };
  return { outcome: { ...outcome, reading: withNotes(outcome.reading ?? first.reading, files, results) }, lock };
}

function withNotes(reading: LockReading, files: LockFiles, results: readonly Result[]): LockReading {
  const open = openVersionsOf(files);
  const reason = files.nodeRedis?.reason;
  const why =
    open.length === 1
      ? `Used ${versionWords(open)}, since ${reason}.`
      : `The client may be ${versionWords(open)}, since ${reason ?? 'no package.json names its version'}.`;
  const each = open.length === 1 ? [] : results.map(resultWords);
  return { ...reading, notes: [...(reading.notes ?? []), why, ...each] };
}

function resultWords({ versions, outcome, isUnfit, missing }: Result): string {
  const start = `With ${versionWords(versions)}`;
  if (outcome.kind === 'rejected') {
    const words = isUnfit && missing ? `it needs ${missing}.` : outcome.words.replace(/\.?$/, '.');
    return `${start}, ${isUnfit ? 'the code cannot run, which does not count as a bug' : 'there is no verdict'}: ${words}`;
  }
  const { kind, headline } = verdictOf({
    ...outcome,
    reading: outcome.reading && { ...outcome.reading, foundWith: undefined },
  });
  return kind === 'no-bug' ? `${start}, the search found no bug.` : `${start}: ${headline}.`;
}

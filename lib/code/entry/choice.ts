// Chooses the entry of a lock: the likeliest one that passes its trial, or the one that was asked for.
import type { CodeFault } from '../question.ts';
import { isLimit } from '../sandbox/errors.ts';
import { entryCaveats, type LockCaveats } from './caveats.ts';
import { importedBy } from './files/client-kind.ts';
import { CannotRun } from './obstacles.ts';
import { mayWrapperHelp, missingIn, reasonsOf, refusalOf } from './reasons.ts';
import { bestCandidate, isUsable, type WrapperCandidate } from './wrapper/candidate.ts';
import { dependenciesOf } from './wrapper/dependence.ts';
import { entriesOf, type LockEntry } from './wrapper/entries.ts';
import { functionOf, type Harness, type WrapperRun } from './wrapper/harness.ts';
import { holdersOf } from './wrapper/holders.ts';

export type LockChoice = {
  readonly candidate: WrapperCandidate;
  readonly otherEntries: readonly string[];
  readonly caveats?: LockCaveats;
};

const maxEntries = 5;
/** Entries below this are private helpers. */
const minShownRank = 41;

export function chooseEntry(harness: Harness, file: WrapperRun, wanted: string | undefined): LockChoice | CannotRun {
  const { holders, failures } = holdersOf(harness, file);
  const entries = entriesOf(holders);
  const likely = entries.filter(({ rank }) => rank >= 0);
  const chosen = wanted ? entriesNamed(entries, wanted) : likely;
  if (wanted && chosen.length === 0) {
    const names = (likely.length > 0 ? likely : entries).map(({ name }) => name).join(', ');
    const words = `The file has no entry “${wanted}”.${names && ` Choose one of: ${names}.`}`;
    return new CannotRun([{ line: null, words }], null);
  }
  const faults: CodeFault[] = [];
  const passed: (readonly [LockEntry, WrapperCandidate])[] = [];
  let first: WrapperCandidate | undefined;
  for (const entry of chosen.slice(0, maxEntries)) {
    if (first && harness.budget.runs <= 0) break;
    const candidate = bestCandidate(harness, entry);
    const { fault } = candidate.run;
    // A verdict on a lesser entry would hide the limit.
    if (!first && fault && isLimit(fault.words)) return refusalOf(harness.project, [fault], null);
    const against = faultsOf(harness, entry, candidate);
    const others = likely.filter(({ name, rank }) => name !== entry.name && rank >= minShownRank);
    if (against.length === 0)
      return {
        candidate: catchReleaseErrors(harness, (!wanted && candidate.withRenewal?.()) || candidate),
        otherEntries: others.map(({ name }) => name),
        caveats: entryCaveats(entry, candidate, passed),
      };
    passed.push([entry, candidate]);
    if (!first || entry.rank >= minShownRank) faults.push(...against);
    first ??= candidate;
  }
  faults.push(...failures.slice(0, 1).flatMap((run) => reasonsOf(run, 'The constructor', null)));
  const none = { line: null, words: 'No function was found that takes a lock.' };
  const wrapper = first ? (mayWrapperHelp(first) ? first.wrapper : null) : blankWrapper(entries);
  return refusalOf(harness.project, faults.length > 0 ? faults : [none], wrapper);
}

/** If Redis rejects the release, the lock has a bug to report. Uncaught, that error would end the check. */
function catchReleaseErrors({ project }: Harness, candidate: WrapperCandidate): WrapperCandidate {
  const { releases, notes } = candidate.run;
  if (releases || !notes.values.A?.thrown || !notes.errors.some(({ isReply }) => isReply)) return candidate;
  // A client that is not in the files may be the application's own, with other arguments.
  if (importedBy(project.modules).length === 0) return candidate;
  const wrapper = functionOf([
    'let hasWorked = false;',
    `return (${candidate.wrapper})(ctx, (token) => ((hasWorked = true), work(token))).catch((error) => {`,
    "  throw hasWorked && error?.isReply ? new Error('The release has failed.') : error;",
    '});',
  ]);
  return { ...candidate, wrapper };
}

function faultsOf(harness: Harness, { name, take }: LockEntry, candidate: WrapperCandidate): readonly CodeFault[] {
  if (isUsable(candidate)) return dependenciesOf(harness, candidate);
  return candidate.doubt ? [candidate.doubt, ...missingIn(candidate.run)] : reasonsOf(candidate.run, name, take.line);
}

/** `name`, `Class.method`, `Class` or `acquire,release`. */
function entriesNamed(entries: readonly LockEntry[], wanted: string): readonly LockEntry[] {
  const [take, release] = wanted.split(',').map((part) => part.trim());
  const named = entries.filter(
    (one) => one.name === take || one.take.name === take || (one.holder.label === take && one.rank >= 0),
  );
  if (!release) return named;
  return named.flatMap((entry) => {
    const releases = entry.holder.functions.filter(({ name }) => name === release.split('.').at(-1));
    return releases.length > 0 ? { ...entry, releases, wrapsWork: false } : [];
  });
}

function blankWrapper(entries: readonly LockEntry[]): string {
  const [take = 'acquire', release = 'release'] = entries
    .filter(({ holder }) => holder.preparations.length === 0)
    .map((one) => one.take.callee);
  const ending = ['try {', '  await work();', '} finally {', `  await ${release}(ctx.key, held);`, '}'];
  return functionOf([`const held = await ${take}(ctx.key);`, 'if (!held) return false;', ...ending]);
}

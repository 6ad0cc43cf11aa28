// Opens a lock as people have it at work, and says how it is called.

import type { CodeFault, LockFiles, LockReading } from '../question.ts';
import type { VersionNotes } from '../runtime/clients/versions.ts';
import type { ClientKind } from '../runtime/host.ts';
import { type Interpreter, openSandbox, type Sandbox } from '../sandbox/interpreter.ts';
import { caveatsOf } from './caveats.ts';
import { chooseEntry, type LockChoice } from './choice.ts';
import { openVersionsOf, versionNotesOf, versionsLike, versionWords } from './client-version.ts';
import { clientKindsOf, clientNames, clientNotesOf, isClientGuessed, makesClient } from './files/client-kind.ts';
import { type LockProject, moduleAt, projectFrom, projectWithout } from './files/project.ts';
import { CannotRun } from './obstacles.ts';
import { reasonsOf, refusalOf } from './reasons.ts';
import { cannotRunAtAll, isIdle, isMisuse, joinRefusals, type VersionRefusal } from './version-refusals.ts';
import { isUsable } from './wrapper/candidate.ts';
import { isPlainProgram, ownWrapperIn } from './wrapper/context.ts';
import { dependenciesOf } from './wrapper/dependence.ts';
import { closeSandbox, type Harness, runOf, sandboxWith, type WrapperRun } from './wrapper/harness.ts';
import { lookAtFile } from './wrapper/holders.ts';

type OpenedEntry = {
  readonly sandbox: Sandbox;
  readonly reading: LockReading;
  /** An expression for the function that the search calls. It can use the variables of the file. */
  readonly wrapper: string;
  /** The file's own wrapper is opened even so. */
  readonly neverWorks?: boolean;
  /** Opens the same entry with another version of node-redis. */
  tryVersion?(version: number): VersionTrial;
};

/** `version` is that of node-redis, in case the code uses it. */
export type OpenedLock = OpenedEntry & { readonly version: number };

/** `isUnfit`: the code cannot run with this version at all, so it is not the check that falls short. */
export type VersionTrial = {
  readonly lock: OpenedLock | CannotRun;
  readonly notes: VersionNotes;
  readonly isUnfit: boolean;
};

const maxRuns = 120;

/** With the newest possible version of node-redis that can run it. Throws a `CodeError` if the code cannot run. */
export function openLock(interpreter: Interpreter, files: LockFiles): OpenedLock {
  const whole = projectFrom(files);
  const kinds = clientKindsOf(whole);
  // An application connects its client at its start, which does not run here. A stub leads to a connected one.
  const bare = projectWithout(whole, makesClient, 'the lock did not run with the client that it makes');
  const projects = bare.modules.length < whole.modules.length ? [whole, bare] : [whole];
  const budget = { runs: maxRuns };
  const open = openVersionsOf(files);
  const refusals: VersionRefusal[] = [];
  /** `kind` is null for a client that the checker hands to the code. */
  const withNotes = (lock: OpenedLock, kind: ClientKind | null): OpenedLock => {
    const notes = [...(kind ? clientNotesOf(whole, kind) : []), ...(files.problems ?? [])];
    const guess = kind && isClientGuessed(whole) ? { isClientGuessed: true } : {};
    if (notes.length === 0) return lock;
    return changed(lock, ({ reading }) => ({
      reading: { ...reading, ...guess, notes: [...(reading.notes ?? []), ...notes] },
    }));
  };
  for (const [project, kind] of projects.flatMap((one) => kinds.map((of) => [one, of] as const))) {
    const tried: number[] = [];
    for (const version of open) {
      const earlier = refusals.find(({ versions }) => versions.includes(version));
      if (tried.includes(version) || (project !== whole && earlier && isMisuse(earlier.refusal))) continue;
      budget.runs = Math.max(budget.runs, kind === kinds[0] ? (version === open[0] ? maxRuns / 4 : maxRuns / 2) : 0);
      if (budget.runs <= 0) continue;
      const notes: VersionNotes = { changes: [], missing: [] };
      const harness = { interpreter, project: { ...project, nodeRedisVersion: version }, kind, budget, sandbox: null };
      const result = attempt(harness, files, notes);
      if (!(result instanceof CannotRun)) {
        const isGiven = result.sandbox.takesContext && result.reading.client === clientNames.ioredis;
        return withNotes({ ...result, version }, isGiven ? null : kind);
      }
      const versions = versionsLike(version, notes, open).filter((one) => !tried.includes(one));
      tried.push(...versions);
      if (!earlier) refusals.push({ refusal: result, versions, notes });
    }
  }
  // The version can be the very reason why the code never says that the lock is taken. Another shows how to call it.
  const other = [5, 4].find((one) => open.every((version) => version >= 5 !== one >= 5));
  const [kind] = kinds;
  if (kind && other && open[0] && refusals[0]?.notes.changes.includes(5)) {
    const project = { ...whole, nodeRedisVersion: other };
    const lock = openLike({ interpreter, project, kind, budget: { runs: maxRuns / 2 }, sandbox: null }, files, open[0]);
    if (lock) return withNotes(lock, kind);
  }
  const isFromProject = whole.dependencies.length > 0;
  throw joinRefusals(refusals, files, isFromProject && kind ? clientNotesOf(whole, kind) : []);
}

/** Finds the entry with the harness's version, and opens it with this one. */
function openLike(harness: Harness, files: LockFiles, version: number): OpenedLock | undefined {
  const model = attempt(harness, files);
  if (model instanceof CannotRun) return undefined;
  model.sandbox.close();
  const lock = model.tryVersion?.(version).lock;
  return lock instanceof CannotRun ? undefined : lock;
}

/** The change also applies under any other version. */
function changed<Lock extends OpenedEntry>(lock: Lock, change: (lock: OpenedEntry) => Partial<OpenedEntry>): Lock {
  const { tryVersion } = lock;
  const inTrial = (trial: VersionTrial): VersionTrial =>
    trial.lock instanceof CannotRun ? trial : { ...trial, lock: { ...trial.lock, ...change(trial.lock) } };
  return { ...lock, ...change(lock), tryVersion: tryVersion && ((version) => inTrial(tryVersion(version))) };
}

/** If it fails, `notes` has the differences between versions that it has met. */
function attempt(harness: Harness, files: LockFiles, notes?: VersionNotes): OpenedEntry | CannotRun {
  const { project } = harness;
  try {
    const file = lookAtFile(harness);
    if (file.works)
      return openOwnWrapper(harness, file, files) ?? openChosenEntry(harness, chooseEntry(harness, file, files.entry));
    const { thrown } = file.notes.values.A ?? {};
    const fault = file.fault ?? {
      line: file.notes.thrownAt,
      words: String(thrown?.value ?? 'The file never finishes loading.'),
    };
    // A stub would hide that the file is written for a newer version.
    const isTooOld = project.nodeRedisVersion !== openVersionsOf(files)[0] && fault.words.endsWith('not a function');
    if (project.modules.length === 1 || isTooOld) return refusalOf(project, [fault], null);
    notes?.changes.push(...versionNotesOf(harness.sandbox).changes);
    closeSandbox(harness);
    return attempt({ ...harness, project: withoutCulprit(project, fault, harness.budget.runs) }, files, notes);
  } finally {
    notes?.changes.push(...versionNotesOf(harness.sandbox).changes);
    closeSandbox(harness);
  }
}

/** An imported file that cannot load becomes a stub. If it is not known which one fails, all do. */
function withoutCulprit(project: LockProject, { line, words }: CodeFault, runs: number): LockProject {
  const culprit = line && runs > 0 ? moduleAt(project, line) : project.main;
  const why = `loading failed (${words.replace(/\.$/, '')})`;
  return projectWithout(project, (one) => culprit === project.main || one === culprit, why);
}

/** Null if the file has no wrapper of its own. */
function openOwnWrapper(
  harness: Harness,
  file: WrapperRun,
  { source, entry }: LockFiles,
): OpenedEntry | CannotRun | null {
  const { interpreter, project } = harness;
  const own = ownWrapperIn(project, file);
  if (!own || (entry && entry !== own.name)) return null;
  if (own.takesIoredis && isPlainProgram(project, file, own)) {
    const reading = { entry: own.name, otherEntries: [], client: clientNames.ioredis, standIns: [], files: [] };
    return { sandbox: openSandbox(interpreter, source), reading, wrapper: own.callee };
  }
  if (own.takesIoredis && harness.kind !== 'ioredis') {
    closeSandbox(harness);
    return attempt({ ...harness, kind: 'ioredis' }, { source, entry });
  }
  const candidate = { wrapper: own.callee, words: own.name, hasRelease: false, run: runOf(harness, own.callee) };
  const isInStub = file.notes.stubs.length > 0 || candidate.run.notes.stubs.length > 0;
  const faults = isUsable(candidate)
    ? dependenciesOf(harness, candidate)
    : isInStub
      ? reasonsOf(candidate.run, own.name, null)
      : [];
  const result = openChosenEntry(
    harness,
    faults.length > 0 ? refusalOf(project, faults, null) : { candidate, otherEntries: [] },
  );
  if (result instanceof CannotRun) return result;
  const neverWorks = isIdle(candidate.run);
  return changed({ ...result, neverWorks }, ({ sandbox }) => ({
    sandbox: { ...sandbox, takesContext: own.name !== 'fencepost' },
  }));
}

/** It keeps the wrapper. A new choice could pass over the very entry that this version breaks. */
function tryVersion(first: Harness, choice: LockChoice, version: number): VersionTrial {
  const project = { ...first.project, nodeRedisVersion: version };
  const harness: Harness = { ...first, project, budget: { runs: maxRuns }, sandbox: null };
  try {
    const run = runOf(harness, choice.candidate.wrapper);
    const candidate = { ...choice.candidate, run };
    const faults = isUsable(candidate) ? dependenciesOf(harness, candidate) : reasonsOf(run, candidate.words, null);
    // If a limit has closed the sandbox, the trial says nothing about other versions.
    const notes = harness.sandbox ? versionNotesOf(harness.sandbox) : { changes: [version, version + 1], missing: [] };
    const lock = openChosenEntry(
      harness,
      faults.length > 0 ? refusalOf(project, faults, null) : { ...choice, candidate },
    );
    if (!(lock instanceof CannotRun)) return { lock: { ...lock, version }, notes, isUnfit: false };
    const versions = [version, first.project.nodeRedisVersion];
    return { lock, notes, isUnfit: notes.missing.length > 0 || cannotRunAtAll(candidate, lock, versions.includes(3)) };
  } finally {
    closeSandbox(harness);
  }
}

function openChosenEntry(harness: Harness, choice: LockChoice | CannotRun): OpenedEntry | CannotRun {
  if (choice instanceof CannotRun) return choice;
  const { project, kind } = harness;
  const { candidate, otherEntries } = choice;
  const { branches, stubs } = candidate.run.notes;
  // Other entries have run on trial, but no search judges them.
  harness.sandbox?.setMarks([]);
  const caveats = caveatsOf(harness, candidate, choice.caveats);
  const sandbox = sandboxWith(harness, candidate.wrapper, { flipped: null, harmless: Object.keys(branches) });
  // From here on, the caller closes it.
  harness.sandbox = null;
  return {
    sandbox: {
      ...sandbox,
      hasRelease: candidate.hasRelease,
      workName: candidate.workName,
      takesContext: false,
    },
    reading: {
      entry: candidate.words,
      otherEntries,
      client: kind === 'node-redis' && project.nodeRedisVersion === 3 ? versionWords([3]) : clientNames[kind],
      standIns: stubs,
      files: project.files,
      ...caveats,
    },
    wrapper: candidate.wrapper,
    tryVersion: (version) => tryVersion(harness, choice, version),
  };
}

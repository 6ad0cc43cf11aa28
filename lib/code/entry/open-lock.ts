// Opens a lock as people have it at work, and says how it is called.
import type { CodeFault, LockFiles, LockReading } from '../question.ts';
import { type Interpreter, openSandbox, type Sandbox } from '../sandbox/interpreter.ts';
import { caveatsOf } from './caveats.ts';
import { chooseEntry, type LockChoice } from './choice.ts';
import { clientKindsOf, clientNames, makesClient } from './files/client-kind.ts';
import { type LockProject, moduleAt, projectFrom, projectWithout } from './files/project.ts';
import { CannotRun } from './obstacles.ts';
import { reasonsOf, refusalOf } from './reasons.ts';
import { isUsable } from './wrapper/candidate.ts';
import { isPlainProgram, ownWrapperIn } from './wrapper/context.ts';
import { dependenciesOf } from './wrapper/dependence.ts';
import { closeSandbox, type Harness, runOf, sandboxWith, type WrapperRun } from './wrapper/harness.ts';
import { lookAtFile } from './wrapper/holders.ts';

export type OpenedLock = {
  readonly sandbox: Sandbox;
  readonly reading: LockReading;
  /** An expression for the function that the search calls. It can use the variables of the file. */
  readonly wrapper: string;
};

const maxRuns = 120;
/** The client is there, but is used wrongly. That fails in Node too, and a stub would hide it. */
const isMisuse = ({ obstacles }: CannotRun): boolean =>
  obstacles.some(({ words }) => /TypeError.*not a (function|constructor)/.test(words));

/** Throws a `CodeError` if the code cannot run. */
export function openLock(interpreter: Interpreter, files: LockFiles): OpenedLock {
  const whole = projectFrom(files);
  const kinds = clientKindsOf(whole);
  // An application connects its client at its start, which does not run here. A stub leads to a connected one.
  const bare = projectWithout(whole, makesClient, 'the lock did not run with the client that it makes');
  const projects = bare.modules.length < whole.modules.length ? [whole, bare] : [whole];
  const budget = { runs: maxRuns };
  let refusal: CannotRun | undefined;
  for (const [project, kind] of projects.flatMap((one) => kinds.map((of) => [one, of] as const))) {
    if (project !== whole && refusal && isMisuse(refusal)) break;
    budget.runs = Math.max(budget.runs, kind === kinds[0] ? maxRuns / 4 : 0);
    if (budget.runs <= 0) continue;
    const result = attempt({ interpreter, project, kind, budget, sandbox: null }, files);
    if (!(result instanceof CannotRun)) return result;
    refusal ??= result;
  }
  throw refusal;
}

function attempt(harness: Harness, files: LockFiles): OpenedLock | CannotRun {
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
    if (project.modules.length === 1) return refusalOf(project, [fault], null);
    closeSandbox(harness);
    return attempt({ ...harness, project: withoutCulprit(project, fault, harness.budget.runs) }, files);
  } finally {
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
): OpenedLock | CannotRun | null {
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
  return { ...result, sandbox: { ...result.sandbox, takesContext: own.name !== 'fencepost' } };
}

function openChosenEntry(harness: Harness, choice: LockChoice | CannotRun): OpenedLock | CannotRun {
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
      takesContext: false,
    },
    reading: {
      entry: candidate.words,
      otherEntries,
      client: clientNames[kind],
      standIns: stubs,
      files: project.files,
      ...caveats,
    },
    wrapper: candidate.wrapper,
  };
}

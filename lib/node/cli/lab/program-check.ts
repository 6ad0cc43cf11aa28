// `lab check --program FILE` and `fencepost check FILE`: attacks a lock that is given as code.
import path from 'node:path';
import { checkEachVersion, type VersionCheck } from '#lib/code/attack/each-version.ts';
import { outcomeOf, rejectionOf, type SearchStep, withOutcomes } from '#lib/code/attack/outcome.ts';
import { openVersionsOf, versionNotesOf } from '#lib/code/entry/client-version.ts';
import { type OpenedLock, openLock } from '#lib/code/entry/open-lock.ts';
import type { Checked, Rejected } from '#lib/code/question.ts';
import { examine, type SearchAnswer } from '#lib/code/search/examine.ts';
import { survey } from '#lib/code/search/goals.ts';
import { type CodeProgram, programOf, programWithOwnTtl, realTtl } from '#lib/code/search/program.ts';
import { asideLines, bugLines, closingLines, heldLines, rejectionLines } from '#lib/code/verdict/plain-text.ts';
import { type LockVerdict, verdictOf } from '#lib/code/verdict/verdict.ts';
import { CodeError } from '#lib/lock/index.ts';
import { UsageError } from '../usage-error.ts';
import type { Flags, Print } from './flags.ts';
import { headlineFor, isSurvey, planOf, questionsOf, refuseForProgram } from './program-flags.ts';
import { answerLines, moveLines, programReportOf, rejectionReportOf } from './program-report.ts';
import type { ProgressReporter } from './progress.ts';
import { lockFilesOf } from './reading/program-files.ts';
import { nodeInterpreter } from './sandbox/interpreter.ts';
import { inTime, toTheEnd } from './sandbox/time-limit.ts';

const strictCodes: Record<LockVerdict['kind'], number> = { 'no-bug': 0, bug: 1, partly: 3, undecided: 3 };

/** Returns the exit code. */
export async function checkProgram(
  file: string,
  flags: Flags,
  print: Print,
  reporter: ProgressReporter,
): Promise<number> {
  refuseForProgram(flags);
  const files = { ...lockFilesOf(file), entry: flags.entry };
  const interpreter = await nodeInterpreter();
  const endings = new Map<OpenedLock | undefined, Answered['end']>();
  function* check(version: VersionCheck): Generator<void, Checked> {
    const { sandbox } = version.lock;
    const hasTtl = flags.given.has('ttl');
    const ttl = hasTtl || (sandbox.takesContext && !isSurvey(flags)) ? flags.choices.ttl : realTtl;
    const program = inTime(() => (hasTtl ? programOf : programWithOwnTtl)(sandbox, ttl));
    const isOnly = openVersionsOf(files).length === 1 || versionNotesOf(sandbox).changes.length === 0;
    const { outcome, end } = answer({ ...version, isOnly, file, program, flags, print, reporter });
    endings.set(version.lock, end);
    yield;
    return outcome;
  }
  function refuse(rejected: Rejected): never {
    const pathOf = (imported: string | null): string => (imported ? path.join(path.dirname(file), imported) : file);
    if (flags.json) print(JSON.stringify(rejectionReportOf(file, rejected), null, 2));
    throw new UsageError(rejectionLines(rejected, pathOf).join('\n'));
  }
  try {
    const { tryVersion, ...first } = inTime(() => openLock(interpreter, files));
    const timed = { ...first, tryVersion: tryVersion && ((version: number) => inTime(() => tryVersion(version))) };
    const checks = checkEachVersion(timed, files, check);
    let step = checks.next();
    while (!step.done) step = checks.next();
    const { outcome, lock } = step.value;
    if (outcome.kind === 'rejected') return refuse(outcome);
    endings.get(lock)?.(outcome);
    const { kind } = verdictOf(outcome);
    const isNarrowed = kind === 'partly' && flags.entry !== undefined;
    return flags.given.has('strict') && !isNarrowed ? strictCodes[kind] : 0;
  } catch (error) {
    if (!(error instanceof CodeError)) throw error;
    return refuse(rejectionOf(error));
  } finally {
    reporter.done();
  }
}

type Asking = VersionCheck & {
  /** No other version of the client will be checked. */
  readonly isOnly: boolean;
  readonly file: string;
  readonly program: CodeProgram;
  readonly flags: Flags;
  readonly print: Print;
  readonly reporter: ProgressReporter;
};
type Timed = { readonly answer: SearchAnswer; readonly ms: number };
/** `end` prints the rest, if this version's answer is the one that counts. */
type Answered = { readonly outcome: Checked; end(outcome: Checked): void };

/** A survey is one search. Otherwise each guarantee has its own. */
function answer({ lock, isOnly, isAside, named, file, program, flags, print, reporter }: Asking): Answered {
  const { reading } = lock;
  const isByProperty = flags.properties.length > 0;
  // Until it has a bug, another version's answer may replace this one.
  let counts = isOnly;
  const unsaid: string[] = [];
  const say = (lines: readonly string[]): void => {
    reporter.done();
    unsaid.push(...lines);
    for (const line of counts && !flags.json ? unsaid.splice(0) : []) print(line);
  };
  const toldBugs = new Set<string>();
  function sayNewBugs(outcome: Checked): void {
    const bugs = verdictOf(outcome).bugs.filter(({ id }) => !toldBugs.has(id));
    counts ||= bugs.length > 0 && !isAside;
    const isMore = toldBugs.size > 0;
    if (bugs.length > 0) say([...(isMore || isByProperty ? [''] : []), ...bugLines(bugs, isMore)]);
    for (const { id } of bugs) toldBugs.add(id);
  }
  const toldHeld = new Set<string>();
  function announceHeld({ findings }: Checked): void {
    const keyOf = ({ trouble, guarantee }: Checked['findings'][number]): string => `${trouble} ${guarantee}`;
    const held = findings.filter((one) => one.kind === 'holds' && !toldHeld.has(keyOf(one)));
    for (const line of heldLines(held)) reporter.announce(line);
    for (const one of held) toldHeld.add(keyOf(one));
  }

  const results: Timed[] = [];
  const ended: Checked[] = [];
  const withEarlier = (latest: Checked): Checked => ({
    ...latest,
    findings: [...ended, latest].flatMap(({ findings }) => findings),
  });
  function onStep({ found, round }: SearchStep & { readonly found?: Checked }): void {
    if (!found || isAside) return;
    announceHeld(found);
    if (round > 0 && !isByProperty) sayNewBugs(named(withEarlier(found)));
  }
  for (const search of searchesOf(program, flags)) {
    const began = performance.now();
    const { answers, outcome } = toTheEnd(withOutcomes(program, reading, search), onStep, ended);
    const ms = Math.round(performance.now() - began);
    results.push(...answers.map((one) => ({ answer: one, ms })));
    if (isByProperty) say(answers.flatMap((one) => answerLines(program, one, ms)));
    // A search that was cut short leaves no sandbox to ask for its versions.
    sayNewBugs(outcome.isPartial ? withEarlier(outcome) : named(withEarlier(outcome)));
    // There can be hundreds of moves, so they follow the bug.
    if (isByProperty) say(answers.flatMap(moveLines));
    ended.push(outcome);
    if (outcome.isPartial) break;
  }

  const answers = results.map((one) => one.answer);
  function end(outcome: Checked): void {
    counts = true;
    sayNewBugs(outcome);
    if (isByProperty) say(asideLines(outcome));
    else say([...(toldBugs.size > 0 ? [] : [headlineFor(flags, verdictOf(outcome))]), ...closingLines(outcome)]);
    if (flags.json) {
      const reports = results.map((one) => programReportOf({ file, program, flags, outcome }, one.answer, one.ms));
      print(JSON.stringify(reports.length === 1 && !isSurvey(flags) ? reports[0] : reports, null, 2));
    }
  }
  const { findings, bounds } = outcomeOf(program, answers);
  return { outcome: { kind: 'checked', warnings: [], reading, ...ended.at(-1), findings, bounds }, end };
}

function searchesOf(program: CodeProgram, flags: Flags): readonly Generator<SearchStep, readonly SearchAnswer[]>[] {
  if (isSurvey(flags)) return [survey(program)];
  const plan = planOf(flags);
  return questionsOf(flags, program).map((question) => examine(program, [question], plan));
}

// The answers about a program, as text and as JSON.

import { misconductOf } from '#lib/code/attack/misconduct.ts';
import { type BrokenRun, troubleWords } from '#lib/code/question.ts';
import { boundsOf } from '#lib/code/report/bounds.ts';
import { brokenRunOf } from '#lib/code/report/broken-run.ts';
import { linesOf } from '#lib/code/report/places.ts';
import type { SearchAnswer } from '#lib/code/search/examine.ts';
import type { GoalQuestion } from '#lib/code/search/goals.ts';
import type { CodeProgram } from '#lib/code/search/program.ts';
import type { Searched } from '#lib/code/search/search.ts';
import { listed, settingTexts, type Verdict, verdictWords } from '#lib/lock/index.ts';
import { reportOf } from './check.ts';
import { counterexampleLines, timesOf } from './counterexample.ts';
import type { Flags } from './flags.ts';
import { flagsFor } from './settings/command.ts';

function runOf(program: CodeProgram, { searched, guarantee, kind }: SearchAnswer): BrokenRun | null {
  return kind === 'violated' && searched?.trace ? brokenRunOf(program, searched, searched.trace, guarantee) : null;
}

function verdictOf(answer: SearchAnswer, run: BrokenRun | null): Verdict {
  const { verdict } = answer.searched as Searched;
  if (verdict.kind === 'violated') {
    return {
      ...verdict,
      words: run?.words ?? verdict.words,
      script: verdict.script.map((move) => inCodeTime(answer, move)),
    };
  }
  if (answer.kind === 'holds') return { ...verdict, kind: 'holds' };
  // The effort has run out, which mostly counts states.
  return verdict.kind === 'unknown' && verdict.stoppedBy === 'cancel' ? { ...verdict, stoppedBy: 'states' } : verdict;
}

function basisOf(program: CodeProgram, answer: SearchAnswer): readonly string[] {
  if (answer.kind === 'unknown') return ['The search may finish with fewer faults or --timing corners.'];
  return answer.kind === 'holds' ? boundsOf(program, [answer]) : [];
}

/** The engine's milliseconds are ticks. */
function inCodeTime({ searched }: SearchAnswer, text: string): string {
  const { msPerTick } = (searched as Searched).setup;
  if (msPerTick === 1) return text;
  const timed = text.replace(/(?<=@ )\d+$|\d+(?= ms\b)/g, (ticks) => String(Number(ticks) * msPerTick));
  return timed.replace('every millisecond', `every ${msPerTick} ms`);
}

export function answerLines(program: CodeProgram, answer: SearchAnswer, ms: number): readonly string[] {
  const run = runOf(program, answer);
  const trace = run && answer.searched?.trace;
  const lines = trace ? linesOf(trace) : [];
  const told = [
    `${inCodeTime(answer, verdictWords(verdictOf(answer, run), 'always'))} ${ms} ms.`,
    ...(run ? [run.words] : []),
    ...basisOf(program, answer),
  ];
  return [
    `${answer.guarantee}: ${answer.kind}`,
    ...told.map((line) => `  ${line}`),
    ...(trace
      ? counterexampleLines(trace)
          .map((move) => inCodeTime(answer, move))
          .map((move, at) => (lines[at] ? `${move}  (line ${lines[at]})` : move))
      : []),
  ];
}

/** The fields of every answer of `lab check`, and then those that only a program has. */
export function programReportOf(file: string, program: CodeProgram, answer: SearchAnswer, flags: Flags, ms: number) {
  const { system, setup, trace } = answer.searched as Searched;
  const run = runOf(program, answer);
  const { faults, hold } = answer.question;
  const named = Object.entries(settingTexts).filter(([, { flag }]) => flags.given.has(flag));
  const given = Object.fromEntries(named.map(([name]) => [name, flags.choices[name as 'ttl']]));
  const settings = flagsFor({ ...given, faults, ...(hold === 'long' && { hold: setup.hold * setup.msPerTick }) });
  const quoted = /^[\w./-]+$/.test(file) ? file : `'${file.replaceAll("'", `'\\''`)}'`;
  return {
    ...reportOf({ ...system.scenario, faults: setup.faults }, answer.guarantee, verdictOf(answer, run), ms),
    times: run && trace && timesOf(trace).map((ticks) => ticks * setup.msPerTick),
    note: null,
    basis: basisOf(program, answer),
    command: ['npm run lab -- check --program', quoted, settings, '--property', answer.guarantee]
      .filter(Boolean)
      .join(' '),
    choices: null,
    program: file,
    lines: run && trace && linesOf(trace),
    steps: run?.frames.map(({ words }) => words) ?? null,
  };
}

/** A line for each guarantee, and then the first run that breaks it. */
export function surveyLines(
  file: string,
  program: CodeProgram,
  answers: readonly SearchAnswer<GoalQuestion>[],
): readonly string[] {
  const asked = [...new Set(answers.map(({ guarantee }) => guarantee))];
  const of = (guarantee: string, kind: SearchAnswer['kind']): readonly SearchAnswer<GoalQuestion>[] =>
    answers.filter((one) => one.guarantee === guarantee && one.kind === kind);
  const under = (some: readonly SearchAnswer<GoalQuestion>[]): string =>
    listed(
      some.map(({ question }) => troubleWords[question.trouble]),
      'or',
    );
  const verdicts = asked.map((guarantee) => {
    const broken = of(guarantee, 'violated');
    const unknown = of(guarantee, 'unknown');
    const leases = guarantee === 'no-lost-update' ? 'every lease without a fencing token' : 'every lease';
    const reason = broken.every((one) => one.isUnavoidable) ? `, as with ${leases}` : '';
    const parts = [
      ...(broken.length > 0 ? [`violated with ${under(broken)}${reason}`] : []),
      ...(unknown.length > 0 ? [`unknown with ${under(unknown)}`] : []),
    ];
    return `${guarantee}: ${parts.join('; ') || 'holds'}`;
  });
  const runs = asked.flatMap((guarantee) => {
    const answer = of(guarantee, 'violated').find((one) => !one.isUnavoidable);
    const run = answer && runOf(program, answer);
    if (!run) return [];
    const steps = run.frames.map(({ words, cursors }, at) => {
      const line = at < run.frames.length - 1 && cursors.find(({ who }) => words.match(/\b[A-D]\b/)?.[0] === who)?.line;
      return `  ${(line ? `line ${line}` : '').padEnd(9)} ${words}`;
    });
    return ['', `${file}: ${guarantee}, with ${troubleWords[answer.question.trouble]}`, ...steps];
  });
  const warnings = misconductOf(program).map(({ line, words }) => `${file}${line ? `:${line}` : ''}: ${words}`);
  return [...verdicts, ...warnings, ...runs, '', ...boundsOf(program, answers)];
}

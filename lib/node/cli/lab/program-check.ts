// `lab check --program FILE` and `fencepost check FILE`: attacks a lock that is given as code.
import { readFileSync, statSync } from 'node:fs';
import { createContext, Script } from 'node:vm';
import { openLock } from '#lib/code/entry/open-lock.ts';
import { maxSourceLength } from '#lib/code/question.ts';
import { examine } from '#lib/code/search/examine.ts';
import { survey } from '#lib/code/search/goals.ts';
import { type CodeProgram, programOf, programWithOwnTtl, realTtl } from '#lib/code/search/program.ts';
import { CodeError, codeError, count, lineOf } from '#lib/lock/index.ts';
import { decoded, encodingOf } from '#lib/node/reading/encoding.ts';
import { Mistake } from '../mistake.ts';
import { typedPath } from '../typed-path.ts';
import type { Flags, Print } from './flags.ts';
import { nodeInterpreter } from './interpreter.ts';
import { isSurvey, planOf, questionsOf, refuseForProgram } from './program-flags.ts';
import { answerLines, programReportOf, surveyLines } from './program-report.ts';
import type { Teller } from './progress.ts';

export async function checkProgram(file: string, flags: Flags, print: Print, teller: Teller): Promise<void> {
  refuseForProgram(flags);
  const source = sourceOf(file);
  const interpreter = await nodeInterpreter();
  try {
    const { sandbox, takesContext } = inTime(() => openLock(interpreter, { source, entry: flags.entry }));
    const ttl = flags.given.has('ttl') || (takesContext && !isSurvey(flags)) ? flags.choices.ttl : realTtl;
    const program = inTime(() => (flags.given.has('ttl') ? programOf : programWithOwnTtl)(sandbox, ttl));
    const lines = answer(file, program, flags, teller);
    teller.done();
    for (const line of lines) print(line);
  } catch (error) {
    if (!(error instanceof CodeError)) throw error;
    const line = lineOf(error);
    throw new Mistake(`${file}${line === null ? '' : `:${line}`}: ${error.message}`);
  }
}

function answer(file: string, program: CodeProgram, flags: Flags, teller: Teller): readonly string[] {
  const toTheEnd = <T>(steps: Generator<{ readonly states: number }, T>): { answers: T; ms: number } => {
    const began = performance.now();
    for (;;) {
      const step = inTime(() => steps.next());
      if (step.done) return { answers: step.value, ms: Math.round(performance.now() - began) };
      teller.tell(`${file}: ${count(step.value.states, 'state')}`);
    }
  };
  const json = (value: unknown): readonly string[] => [JSON.stringify(value, null, 2)];
  if (isSurvey(flags)) {
    const { answers, ms } = toTheEnd(survey(program));
    return flags.json
      ? json(answers.map((one) => programReportOf(file, program, one, flags, ms)))
      : surveyLines(file, program, answers);
  }
  const plan = planOf(flags);
  const results = questionsOf(flags, program).flatMap((question) => {
    const { answers, ms } = toTheEnd(examine(program, [question], plan));
    return answers.map((one) => ({ one, ms }));
  });
  if (!flags.json) return results.flatMap(({ one, ms }) => answerLines(program, one, ms));
  const reports = results.map(({ one, ms }) => programReportOf(file, program, one, flags, ms));
  return json(reports.length === 1 ? reports[0] : reports);
}

const maxSecondsPerStep = 20;
const callStep = new Script('step()');
const watched = createContext();

/** QuickJS cannot stop inside one built-in function, such as `join` on a huge list. Node can. */
function inTime<T>(step: () => T): T {
  try {
    return callStep.runInContext(Object.assign(watched, { step }), { timeout: 1000 * maxSecondsPerStep });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    throw codeError(`The code has computed for ${maxSecondsPerStep} seconds without an end.`, null);
  }
}

/** A character takes at most four bytes. */
const maxBytes = 4 * maxSourceLength;

function sourceOf(file: string): string {
  const whole = typedPath(file);
  try {
    const stats = statSync(whole);
    if (!stats.isFile()) throw new Mistake(`${file} is not a file`);
    if (stats.size > maxBytes) throw new Mistake(`${file} is longer than ${count(maxSourceLength, 'character')}`);
    const bytes = readFileSync(whole);
    return decoded(bytes, encodingOf(bytes));
  } catch (error) {
    if (error instanceof Mistake) throw error;
    throw new Mistake(
      (error as NodeJS.ErrnoException).code === 'ENOENT' ? `there is no file ${file}` : `${file} cannot be read`,
    );
  }
}

// The server's only way to the grader. A long answer takes it over 200 ms, so a built site runs it in a thread of its
// own (grader-thread.ts). In development it runs in place, so that an edit takes effect at once.
import 'server-only';
import { hearAnswer } from '#lib/node/course/practice/grader.ts';
import { heardCheckOf, judgeTemplate } from '#lib/node/course/practice/judge-template.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { perProcess } from '#lib/node/per-process.ts';
import type { Check } from '#lib/practice/attack/design.ts';
import type { Turn } from '#lib/practice/interview/interview.ts';
import type { Blanks } from '#lib/practice/template/template.ts';

/** Arguments and results are copied between threads, so they must be plain data. */
const jobs = {
  answer: hearAnswer,
  template: (questionId: string, blanks: Blanks, paragraph?: string): Turn =>
    judgeTemplate(questionById(questionId)!, blanks, paragraph),
  check: (questionId: string, blanks: Blanks): Check => heardCheckOf(questionById(questionId)!, blanks),
};

type Jobs = typeof jobs;
export type GraderJob = { readonly name: keyof Jobs; readonly args: readonly unknown[] };

export const runJob = async ({ name, args }: GraderJob): Promise<unknown> => Reflect.apply(jobs[name], null, args);

const slot = perProcess<{ run?: typeof runJob }>('grading', () => ({}));

/** Says where jobs run from now on. */
export function setGrader(run: typeof runJob): void {
  slot.run = run;
}

/** Never call it inside `transact`: on SQLite, all other saves would wait for it. */
export function grade<Name extends keyof Jobs>(
  name: Name,
  ...args: Parameters<Jobs[Name]>
): Promise<ReturnType<Jobs[Name]>> {
  return (slot.run ?? runJob)({ name, args }) as Promise<ReturnType<Jobs[Name]>>;
}

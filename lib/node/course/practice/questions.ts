// Reads content/questions/*.mdx: the interviewer's question, its whole answers, and a weak answer.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import type { Rubric } from '#lib/practice/rubric.ts';
import type { WholeAnswer } from '#lib/practice/template/whole-answer.ts';
import { builtValue } from '../mdx/built.ts';
import { splitFrontMatter } from '../mdx/mdx.ts';
import { slug } from '../mdx/slug.ts';
import { rubricOf } from './rubrics.ts';
import { readWholeAnswers, wholeAnswersSchema } from './whole-answers.ts';

const sentence = z.string().trim().min(1);

/**
 * `CourseQuestion` explains most fields. The body has no <Cite>, and one section: “The weak answer, and why it fails”,
 * which quotes it with `>`.
 */
const questionSchema = wholeAnswersSchema.extend({
  title: sentence.max(60),
  rank: z.int().positive(),
  asks: sentence.max(90).regex(/\?$/, 'what is asked ends with a question mark'),
  /** The interviewer's words. */
  prompt: sentence.max(600),
  brief: sentence.max(100),
  lessons: z.array(slug).min(1),
  cites: z.array(slug).min(1),
});

export type CourseQuestion = Rubric & {
  readonly id: string;
  readonly title: string;
  readonly prompt: string;
  /** The main facts of the prompt, in two lines of a phone. */
  readonly brief: string;
  /** The question in one sentence that makes sense alone. */
  readonly asks: string;
  /** Lower for a question that interviewers ask more often. */
  readonly rank: number;
  readonly lessons: readonly string[];
  readonly cites: readonly string[];
  /** The first is the model answer. */
  readonly answers: readonly WholeAnswer[];
  /** The weak answer in MDX. */
  readonly body: string;
};

const folder = path.join(process.cwd(), 'content', 'questions');
const fileName = /^([a-z0-9]+(?:-[a-z0-9]+)*)\.mdx$/;

export function readQuestion(name: string, text: string): CourseQuestion {
  const id = fileName.exec(name)?.[1];
  if (id === undefined) throw new Error(`${name}: a question's file is called id.mdx`);
  const { data, body } = splitFrontMatter(text);
  const parsed = questionSchema.safeParse(data);
  if (!parsed.success) {
    const reasons = parsed.error.issues.map((issue) => `${issue.path.join('.') || 'front matter'}: ${issue.message}`);
    throw new Error(`${name}: ${reasons.join('; ')}`);
  }
  const { answers, cues, why, wrong, ...facts } = parsed.data;
  const rubric = rubricOf(id);
  return { id, ...facts, ...rubric, answers: readWholeAnswers(name, rubric, { answers, cues, why, wrong }), body };
}

let kept: readonly CourseQuestion[] | undefined;

/** All questions, by rank. Read once, but in development each time. */
export function allQuestions(): readonly CourseQuestion[] {
  kept ??= builtValue('practice', 'questions');
  if (kept && process.env.NODE_ENV !== 'development') return kept;
  kept = readdirSync(folder)
    .filter((name) => name.endsWith('.mdx'))
    .sort()
    .map((name) => readQuestion(name, readFileSync(path.join(folder, name), 'utf8')))
    .sort((a, b) => a.rank - b.rank);
  return kept;
}

export function questionById(id: string): CourseQuestion | undefined {
  return allQuestions().find((question) => question.id === id);
}

// Reads content/questions/*.mdx: the interviewer's question, facts about the resource, and the model answer as blanks
// and as text. `publicPart` leaves out the model answer, for pages that are shown before the learner has answered.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { perProcess } from '#lib/node/per-process.ts';
import type { Rubric } from '#lib/practice/rubric.ts';
import { parseBlanks } from '#lib/practice/template/blanks-url.ts';
import type { CaseFacts } from '#lib/practice/template/rule.ts';
import {
  type Blanks,
  costIds,
  fencingIds,
  lockIds,
  lockKinds,
  outageIds,
  type TemplateWords,
} from '#lib/practice/template/template.ts';
import { render, splitFrontMatter } from '../mdx/mdx.ts';
import { slug } from '../mdx/slug.ts';
import { rubricOf } from './rubrics.ts';

const sentence = z.string().trim().min(1);

const choice = z.strictObject({
  locks: z.array(z.enum([...lockIds, ...lockKinds])).optional(),
  fencing: z.array(z.enum(fencingIds)).optional(),
  ttl: z.number().positive().optional(),
  renews: z.literal(true).optional(),
});

const misfit = choice.extend({
  severity: z.enum(['wrong', 'weak']),
  finding: sentence,
  why: sentence,
  unless: z.array(slug).default([]),
  lesson: slug.default('alternatives'),
});

/**
 * `CourseQuestion` and `CaseFacts` explain most fields. The body has no <Cite>, and two sections: “Say it like this”,
 * which takes one to two minutes to say, and “The weak answer, and why it fails”, which quotes that answer with `>`.
 */
const questionSchema = z.strictObject({
  title: sentence.max(60),
  rank: z.int().positive(),
  useCase: sentence.max(80),
  asks: sentence.max(90).regex(/\?$/, 'what is asked ends with a question mark'),
  /** The interviewer's words. */
  prompt: sentence.max(600),
  /** Like `useCase`, words for the template: “the accounts table”. */
  resource: sentence.regex(/^(the|our|a|an) /, 'a resource starts with its article, so that it fits into a sentence'),
  refusal: sentence.nullable(),
  correctness: z.boolean(),
  checksToken: z.boolean(),
  transactional: z.boolean(),
  seconds: z.int().min(30).max(900),
  notesLabel: sentence.max(60).default('Anything you would add (optional)'),
  /** The template's blanks for a strong answer. The rules must find no fault in them. */
  model: z.strictObject({
    cost: z.enum(costIds),
    check: sentence.max(600).optional(),
    lock: z.enum(lockIds),
    reason: sentence.max(600),
    ttl: z.number().positive().optional(),
    heartbeat: z.number().nonnegative().optional(),
    fencing: z.enum(fencingIds),
    outage: z.enum(outageIds).optional(),
    notes: sentence.max(1200).optional(),
  }),
  backstop: z.array(slug).default([]),
  chosen: z.record(slug, choice).default({}),
  misfits: z.array(misfit).default([]),
  lessons: z.array(slug).min(1),
  cites: z.array(slug).min(1),
});

/** What the browser may know before the answer is saved. */
export type AskedQuestion = {
  readonly id: string;
  readonly title: string;
  readonly useCase: string;
  readonly prompt: string;
  /** The label of the template's last field. */
  readonly notesLabel: string;
  readonly words: TemplateWords;
  /** Target for thinking and filling in the template. */
  readonly seconds: number;
};

export type CourseQuestion = AskedQuestion &
  Rubric & {
    /** The question in one sentence that makes sense alone. */
    readonly asks: string;
    /** Lower for a question that interviewers ask more often. */
    readonly rank: number;
    readonly facts: CaseFacts;
    readonly model: Blanks;
    readonly lessons: readonly string[];
    readonly cites: readonly string[];
    /** The model answer in MDX. */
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
  const front = parsed.data;
  return {
    id,
    title: front.title,
    rank: front.rank,
    notesLabel: front.notesLabel,
    useCase: front.useCase,
    asks: front.asks,
    prompt: front.prompt,
    facts: {
      correctness: front.correctness,
      checksToken: front.checksToken,
      transactional: front.transactional,
      refusal: front.refusal,
      backstop: front.backstop,
      chosen: front.chosen,
      misfits: front.misfits,
    },
    words: { resource: front.resource },
    seconds: front.seconds,
    // Parsed like a learner's answer, so a model answer uses only what a learner can choose.
    model: parseBlanks({
      useCase: front.useCase,
      ...front.model,
      ttl: front.model.ttl === undefined ? '' : String(front.model.ttl),
      heartbeat: front.model.heartbeat === undefined ? '' : String(front.model.heartbeat),
    }),
    ...rubricOf(id),
    lessons: front.lessons,
    cites: front.cites,
    body,
  };
}

const kept = perProcess<{ questions?: readonly CourseQuestion[] }>('questions', () => ({}));

/** All questions, by rank. Read once, but in development each time. */
export function allQuestions(): readonly CourseQuestion[] {
  if (kept.questions && process.env.NODE_ENV !== 'development') return kept.questions;
  kept.questions = readdirSync(folder)
    .filter((name) => name.endsWith('.mdx'))
    .sort()
    .map((name) => readQuestion(name, readFileSync(path.join(folder, name), 'utf8')))
    .sort((a, b) => a.rank - b.rank);
  return kept.questions;
}

/** One minute for the findings, three for follow-ups, one for the attack and one for the strong answer. */
const minutesAround = 6;

/** The whole time for an answer. */
export const minutesToAnswer = ({ seconds }: CourseQuestion): number => Math.round(seconds / 60) + minutesAround;

export function questionById(id: string): CourseQuestion | undefined {
  return allQuestions().find((question) => question.id === id);
}

const compiled = new Map<string, ReturnType<typeof render>>();

/** The model answer as a component: compiled once for each question, but in development each time. */
export function modelAnswer({ id, body }: CourseQuestion): ReturnType<typeof render> {
  const before = compiled.get(id);
  if (before && process.env.NODE_ENV !== 'development') return before;
  const fresh = render(body);
  compiled.set(id, fresh);
  return fresh;
}

export function publicPart({ id, title, useCase, prompt, notesLabel, words, seconds }: CourseQuestion): AskedQuestion {
  return { id, title, useCase, prompt, notesLabel, words, seconds };
}

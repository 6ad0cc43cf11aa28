// A step of an evening as any release has stored it. Apart from types.ts, so that pages do not load zod.
import * as z from 'zod';
import { isDate } from '#lib/day.ts';
import { maxFirstTry } from './shown.ts';
import { weaknesses } from './types.ts';

export const maxEvenings = 2000;
/** The most that one evening of a data file may have. */
export const maxEvening = { steps: 101, characters: 50_000 } as const;

export const fitsEvening = (steps: readonly unknown[]): boolean =>
  steps.length <= maxEvening.steps && JSON.stringify(steps).length <= maxEvening.characters;

const text = z.string().max(100);
const common = { minutes: z.number().nonnegative(), outcome: z.enum(['done', 'moved']).optional() };
const flag = z.literal(true).optional();
const firstTry = z.string().max(maxFirstTry).optional();

export const stepSchema = z.union([
  z.object({
    ...common,
    kind: z.literal('cards'),
    cards: z.array(text),
    areNew: flag,
    isMisses: flag,
    since: z.number().optional(),
  }),
  z.object({ ...common, kind: z.literal('lesson'), slug: text, passages: z.array(text), firstTry }),
  z.object({
    ...common,
    kind: z.literal('lesson'),
    slug: text,
    from: text.nullable(),
    until: text.nullable(),
    firstTry,
  }),
  z.object({
    ...common,
    kind: z.literal('answer'),
    question: text,
    weakness: z.enum(weaknesses).optional(),
    isRehearsal: flag,
    isFirst: flag,
  }),
  z.object({ ...common, kind: z.literal('template'), question: text }),
  z.object({ ...common, kind: z.literal('quiz'), questions: z.array(text) }),
  // A puzzle.
  z.object({ ...common, kind: z.literal('level'), level: text }),
  z.object({ ...common, kind: z.literal('exercise'), exercise: text }),
  z.object({ ...common, kind: z.enum(['wizard', 'mock', 'sheet', 'break']) }),
]);

const { minutes } = common;

const promisedStep = z.union([
  z.object({ minutes, kind: z.literal('lesson'), slug: text, passages: z.array(text).max(maxEvening.steps) }),
  z.object({
    minutes,
    kind: z.literal('answer'),
    question: text,
    weakness: z.enum(weaknesses).optional(),
    isRehearsal: flag,
  }),
  z.object({ minutes, kind: z.literal('template'), question: text }),
  z.object({ minutes, kind: z.enum(['wizard', 'mock']) }),
]);

/** A promise has only steps of the course, so it is short however long the plan is. */
export const promiseSchema = z.object({
  interview: text,
  minutes,
  kept: z.array(text).max(40),
  evenings: z
    .array(z.object({ date: text.refine(isDate), steps: z.array(promisedStep).max(maxEvening.steps) }))
    .max(200),
});

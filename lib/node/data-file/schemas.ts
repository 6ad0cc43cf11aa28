// The rows of a data file, as any release has written them, and as they are stored. The file is not trusted, so each
// has the limits of the route that writes it. Ids that are unique over all learners are replaced, since the learner who
// exported them may be on this site too.

import { randomUUID } from 'node:crypto';
import { State } from 'ts-fsrs';
import * as z from 'zod';
import { depths } from '#lib/cards/card.ts';
import { maxJoinedNote } from '#lib/cards/note.ts';
import { cardGaps, maxGapsOf, maxSide, maxTag, maxTags } from '#lib/cards/own-card.ts';
import type { CardEvent } from '#lib/cards/schedule/fold.ts';
import type { Memory } from '#lib/cards/schedule/schedule.ts';
import { clippedWeights } from '#lib/cards/schedule/scheduler.ts';
import { maxSourceLength } from '#lib/code/question.ts';
import { isDate, isZone } from '#lib/day.ts';
import type { UserRow, UserTable } from '#lib/node/store/whole-user/rows.ts';
import { maxDays } from '#lib/plan/settings.ts';
import { maxEvening, promiseSchema, stepSchema } from '#lib/plan/step-schema.ts';
import { outcomes } from '#lib/plan/types.ts';
import { maxAnswer } from '#lib/practice/rubric.ts';
import { formerNames, maxBlankText } from '#lib/practice/template/address.ts';
import { draftIdOf, maxDraftLength } from '#lib/sync/draft.ts';
import { draftFields, isDraftValue } from '#lib/sync/draft-schema.ts';
import { dayMs, daySeconds } from '#lib/time.ts';
import { interviewSchema } from './interview.ts';
import { asJson, count, name, orNull, text } from './values.ts';

/** Zod drops what a schema does not name, so each must name all columns of its model that are not read `Elsewhere`. */
type Columns<Name extends UserTable, Elsewhere extends keyof UserRow<Name> = never> = Record<
  Exclude<keyof UserRow<Name>, Elsewhere>,
  z.ZodType
>;

const firstDay = Date.UTC(2000, 0, 1);
/** The scheduler's longest interval, with room for its fuzz. */
const maxIntervalDays = 37_000;

const newId = z.string().transform((): string => randomUUID());
const sureness = z.literal([0, 1, 2, 3]);
/** Of JSON whose strings have no schema of ours. */
const isStorable = (json: string | null): boolean => !/(?<!\\)(\\\\)*\\u(0000|d[89a-f])/.test(json ?? '');

const steps = z
  .array(stepSchema)
  .max(maxEvening.steps)
  .refine((all) => all.every(({ minutes }) => minutes <= 24 * 60));

const blankNames = ['level', 'choices', ...formerNames];
const blank = z.union([text(maxBlankText), z.number(), z.null()]).optional();

/** A time is refused, not clamped, because a second import must find the same time. Clocks may differ by a day. */
export function rowSchemas(now: number) {
  const ms = (daysAhead: number): z.ZodInt => count(now + daysAhead * dayMs);
  const timeWithin = (daysAhead: number) => z.iso.datetime({ offset: true }).transform(Date.parse).pipe(ms(daysAhead));
  const past = timeWithin(1);
  const time = past.transform((at) => new Date(at));
  const date = (daysAhead: number): z.ZodString =>
    z
      .string()
      .refine((day) => isDate(day) && Date.parse(day) >= firstDay && Date.parse(day) <= now + daysAhead * dayMs);

  const memory = (due: z.ZodType<number>, lastReview: z.ZodType<number>): z.ZodType<Memory> =>
    z
      .object({
        due,
        stability: z.number().min(0).max(maxIntervalDays),
        difficulty: z.number().min(0).max(10),
        scheduledDays: count(maxIntervalDays),
        learningSteps: count(10),
        reps: count(1_000_000),
        lapses: count(1_000_000),
        state: count(State.Relearning),
        lastReview: lastReview.nullable(),
        lapsedAt: lastReview.nullish(),
        decay: z.number().min(0.1).max(0.8).nullish(),
      } satisfies Columns<'CardState', 'cardId' | 'version' | 'aside' | 'paused'>)
      // The scheduler throws on any other.
      .refine(({ state, stability, difficulty, lastReview }) =>
        state === State.New
          ? stability === 0 && difficulty === 0
          : stability >= 0.001 && difficulty >= 1 && lastReview !== null,
      )
      .transform(({ decay, lapsedAt, ...rest }) => ({
        ...rest,
        ...(decay ? { decay } : {}),
        ...(lapsedAt ? { lapsedAt } : {}),
      }));

  const eventId = z.string().min(1).max(400);
  const logged = {
    id: eventId,
    at: past,
    version: count(1_000_000).min(1),
    seen: orNull(z.int32().nonnegative()),
  } satisfies Columns<'ReviewLog', 'cardId' | 'kind' | 'grade' | 'undoes' | 'memory'>;

  return {
    Plan: z.object({
      interview: date(maxDays + 2).nullable(),
      minutes: z.int().min(5).max(180),
      level: z.enum(depths),
      kept: asJson(z.array(text(80)).max(40)),
      zone: text(80).transform((zone) => (isZone(zone) ? zone : 'UTC')),
      startedOn: orNull(date(2)),
      outcome: orNull(z.enum(outcomes)),
      stoppedAt: orNull(time),
      // One that cannot be read is no loss, since the next evening makes another.
      promised: orNull(
        asJson(promiseSchema).refine((json) => json.length <= maxEvening.characters && isStorable(json)),
      ).catch(null),
      changedAt: time,
    } satisfies Columns<'Plan'>),
    Evening: z.object({
      date: date(2),
      steps: asJson(steps).refine((json) => json.length <= maxEvening.characters && isStorable(json)),
      startedAt: time,
      endedAt: orNull(time),
    } satisfies Columns<'Evening'>),
    LessonRead: z.object({ slug: name, level: orNull(z.enum(depths)), at: time } satisfies Columns<'LessonRead'>),
    Note: z.object({
      about: text(100),
      text: text(maxJoinedNote).regex(/\S/),
      changedAt: time,
    } satisfies Columns<'Note'>),
    QuizAnswer: z.object({
      id: newId,
      quizId: name,
      given: asJson(z.union([z.number(), z.array(z.int().nonnegative()).max(20)])),
      correct: z.boolean(),
      sureness: orNull(sureness),
      round: orNull(name),
      at: time,
    } satisfies Columns<'QuizAnswer'>),
    Prediction: z.object({
      id: newId,
      demoId: name,
      question: name,
      given: name,
      sureness,
      correct: z.boolean(),
      at: time,
    } satisfies Columns<'Prediction'>),
    LevelResult: z.object({ levelId: name, best: z.int32().nonnegative(), at: time } satisfies Columns<'LevelResult'>),
    ExerciseWork: z
      .object({
        exerciseId: name,
        wasRight: orNull(z.boolean()),
        reviewedAt: orNull(time),
        passedAt: orNull(time),
        draft: orNull(text(maxSourceLength)),
        draftedAt: orNull(time),
      } satisfies Columns<'ExerciseWork'>)
      .refine(({ wasRight, reviewedAt }) => (wasRight === null) === (reviewedAt === null)),
    Attempt: z.object({
      id: newId,
      questionId: name,
      blanks: asJson(
        z.object({
          ...Object.fromEntries(blankNames.map((key) => [key, blank])),
          recalled: text(maxAnswer).optional(),
        }),
      ),
      paragraph: text(maxAnswer),
      seconds: count(daySeconds),
      ticked: asJson(z.array(count(50)).max(50)),
      mistakes: orNull(count(1000)),
      // The answer and its score are worth keeping without it.
      interview: asJson(interviewSchema).refine(isStorable).nullable().catch(null),
      createdAt: time,
    } satisfies Columns<'Attempt'>),
    Draft: z
      .object({
        ...draftFields,
        at: z.iso.datetime({ offset: true }).transform(Date.parse).pipe(draftFields.at),
        value: z
          .custom(isDraftValue)
          .transform((value) => JSON.stringify(value))
          .pipe(z.string().max(maxDraftLength)),
      } satisfies Columns<'Draft', 'id'>)
      .transform((row) => ({ ...row, id: draftIdOf(row), at: new Date(row.at) })),
    Fit: z.object({
      // Clamped as the scheduler clamps them.
      weights: z.array(z.number()).length(21).transform(clippedWeights),
      reviews: z.int32().nonnegative(),
      lossBefore: z.number().positive().max(100),
      lossAfter: z.number().nonnegative().max(100),
      at: past,
    } satisfies Columns<'Fit'>),
    OwnCard: z
      .object({
        guid: text(1000).min(1),
        gap: z.int32(),
        front: text(maxSide).regex(/\S/),
        back: text(maxSide),
        tags: asJson(z.array(text(maxTag).min(1)).max(maxTags)),
        lesson: orNull(name),
        createdAt: time,
        changedAt: time,
      } satisfies Columns<'OwnCard', 'id'>)
      .refine(
        (row) => {
          const gaps = cardGaps(row.front);
          return gaps.includes(row.gap) && gaps.length <= maxGapsOf(row);
        },
        { when: ({ issues }) => issues.length === 0 },
      ),
    CardState: memory(timeWithin(maxIntervalDays), past),
    ReviewLog: z
      .discriminatedUnion('kind', [
        z.object({ ...logged, kind: z.literal('grade'), grade: z.literal([1, 2, 3, 4]) }),
        z.object({ ...logged, kind: z.literal('undo'), undoes: eventId }),
        z.object({ ...logged, kind: z.literal('set'), memory: memory(ms(maxIntervalDays), ms(1)) }),
        z.object({ ...logged, kind: z.literal(['bring', 'miss', 'aside', 'back', 'pause', 'resume']) }),
      ])
      .transform(({ version, seen, ...event }): CardEvent => ({ ...event, seen: seen ?? version - 1 })),
    Media: z.object({ name: z.string().max(100), bytes: z.string() } satisfies Columns<'Media'>),
  } satisfies Record<UserTable, z.ZodType>;
}

export type RowSchemas = ReturnType<typeof rowSchemas>;
export type FileRow<Name extends UserTable> = z.output<RowSchemas[Name]>;

// The sitting for an interview tomorrow, in order. `from` is the length of the shortest sitting that has a part. A
// shorter one takes it only for the minutes that the learner's earlier work has freed.
import type { SittingLength } from '#lib/plan/settings.ts';
import { intro, summary } from '#lib/plan/types.ts';

/** Stands for all sections of a chapter's core. */
export const core = 'core';

export type PlannedPart =
  /** The anchors of the sections that each length adds. */
  | { readonly lesson: string; readonly sections: Partial<Record<SittingLength, readonly string[]>> }
  | ({ readonly from: SittingLength } & (
      | { readonly answer: string }
      /** `after` has the sections that teach its blanks, as `lesson#anchor`. */
      | { readonly template: string; readonly after: readonly string[] }
      | { readonly quiz: readonly string[] }
      | { readonly play: 'mock' | 'break' }
    ));

/**
 * The chapters keep the course's order. Up to an hour they tell one story, which explains each thing once. Every
 * sitting then ends on tonight's misses and the cheat sheet.
 */
export const sitting: readonly PlannedPart[] = [
  {
    lesson: 'seat-14a',
    sections: {
      60: [
        'the-race-in-four-steps',
        'the-fix-check-and-write-in-one-step',
        'when-there-is-no-row-yet',
        'would-a-lock-work',
      ],
      120: [core],
    },
  },
  { from: 120, answer: 'booking' },
  {
    lesson: 'redis',
    sections: {
      30: [
        intro,
        'acquire',
        'release-and-extend',
        'too-short-or-too-long',
        'when-the-work-takes-longer-than-the-lease',
        'first-ask-what-it-is-for',
      ],
      60: [core],
    },
  },
  { from: 180, answer: 'redis-lock' },
  {
    lesson: 'fencing',
    sections: {
      30: [
        'a-paused-holder-wakes-up',
        'what-the-resource-must-do',
        'the-check-and-where-the-number-comes-from',
        'when-the-old-write-arrives-first',
        'would-a-better-lock-help',
      ],
      120: [core, 'what-fencing-does-not-fix'],
    },
  },
  { from: 180, answer: 'long-job' },
  {
    lesson: 'redlock-debate',
    sections: { 30: [intro, 'one-lock-granted-twice', 'what-redlock-is', summary], 60: [core] },
  },
  {
    lesson: 'trade-offs',
    sections: {
      30: [summary],
      60: [
        'four-properties-of-a-good-lock',
        'latency-throughput-and-cost',
        'which-one-to-choose',
        'how-to-say-it-in-the-interview',
      ],
      120: [core, 'four-questions-in-this-order'],
    },
  },
  { from: 120, play: 'break' },
  { lesson: 'use-cases', sections: { 60: [summary], 180: [core] } },
  {
    lesson: 'common-mistakes',
    sections: { 30: [summary], 60: [intro], 120: [core] },
  },
  // It asks for a lock and for “Why not Redlock?”, so it waits for both chapters.
  {
    from: 30,
    template: 'which-lock',
    after: [
      'redis#when-the-work-takes-longer-than-the-lease',
      'fencing#what-the-resource-must-do',
      'fencing#when-the-old-write-arrives-first',
      `redlock-debate#${summary}`,
      `trade-offs#${summary}`,
    ],
  },
  { lesson: 'idempotency', sections: { 120: [core] } },
  { from: 180, answer: 'payments' },
  { lesson: 'sql', sections: { 120: [core] } },
  { lesson: 'leader-election', sections: { 180: [core] } },
  { lesson: 'scale', sections: { 180: [core] } },
  { lesson: 'sagas', sections: { 180: [core] } },
  {
    from: 60,
    // No pair, since a question that the learner knows is left out. None asks what the answer below asks.
    quiz: [
      'redis-quiz-first-heartbeat',
      'seat-14a-quiz-stale-list',
      'redlock-debate-quiz-retold',
      'redis-quiz-finally-code',
      'fencing-quiz-sealed-then-saved',
      'seat-14a-quiz-mutex-gap',
      'redis-quiz-extend-code',
    ],
  },
  { from: 60, answer: 'which-lock' },
  { from: 120, play: 'mock' },
];

/** The sections that only their chapter's own question needs. */
export const sideTopics: readonly string[] = [
  'seat-14a#holding-a-seat-during-checkout',
  'seat-14a#taking-the-money',
  'fencing#claiming-a-job-from-a-table',
];

/** The rest of their chapter's core makes the same point. */
export const retellings: readonly string[] = [
  `seat-14a#${intro}`,
  `fencing#${intro}`,
  'fencing#why-checking-the-lease-cannot-close-the-gap',
];

/** These sections leave the hour's story, or tell a part of it again. So freed minutes never go to them. */
export const detours: readonly string[] = [
  ...sideTopics,
  ...retellings,
  `trade-offs#${intro}`,
  'trade-offs#five-locks-one-fault',
  'common-mistakes#just-use-redis-setnx',
  'common-mistakes#set-a-long-ttl-to-be-safe',
  'common-mistakes#locks-solve-all-concurrency-problems',
];

export const sittingQuiz: readonly string[] = sitting.flatMap((part) => ('quiz' in part ? part.quiz : []));

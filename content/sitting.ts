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
      | { readonly play: 'wizard' | 'mock' | 'break' }
    ));

/** Every sitting then ends on tonight's misses and the cheat sheet. */
export const sitting: readonly PlannedPart[] = [
  { lesson: 'seat-14a', sections: { 60: [core], 120: ['taking-the-money'] } },
  { from: 120, answer: 'booking' },
  { lesson: 'redis', sections: { 30: [core] } },
  { from: 180, answer: 'redis-lock' },
  { lesson: 'fencing', sections: { 30: [core], 120: ['what-fencing-does-not-fix'] } },
  { from: 180, answer: 'long-job' },
  {
    lesson: 'redlock-debate',
    sections: { 30: [intro, 'one-lock-granted-twice', 'what-redlock-is', summary], 60: [core] },
  },
  // The hour has no chapter on retries, so this section explains the idempotency key and the queue.
  { lesson: 'common-mistakes', sections: { 30: [summary], 60: ['locks-solve-all-concurrency-problems'], 120: [core] } },
  { from: 120, play: 'break' },
  { lesson: 'use-cases', sections: { 60: [summary], 180: [core] } },
  {
    lesson: 'trade-offs',
    sections: {
      30: [summary],
      60: [
        'how-each-takes-the-lock',
        'four-properties-of-a-good-lock',
        'latency-throughput-and-cost',
        'which-one-to-choose',
        'several-regions',
      ],
      120: [core],
    },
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
  { lesson: 'sql', sections: { 120: [core] } },
  { lesson: 'idempotency', sections: { 120: [core] } },
  { from: 180, answer: 'payments' },
  { lesson: 'leader-election', sections: { 180: [core] } },
  { lesson: 'scale', sections: { 180: [core] } },
  { lesson: 'sagas', sections: { 180: [core] } },
  { from: 60, play: 'wizard' },
  {
    from: 60,
    // No pair, since a question that the learner knows is left out.
    quiz: [
      'redis-quiz-after-crash',
      'seat-14a-quiz-name',
      'redlock-debate-quiz-proof',
      'fencing-quiz-count',
      'redis-quiz-host-name',
      'redlock-quiz-counter',
      'jepsen-etcd-quiz-safest',
    ],
  },
  { from: 120, answer: 'which-lock' },
  { from: 120, play: 'mock' },
];

export const sittingQuiz: readonly string[] = sitting.flatMap((part) => ('quiz' in part ? part.quiz : []));

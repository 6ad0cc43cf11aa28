// What a plan teaches: twelve chapters, and extras for the time that they leave.

export type Chapter = {
  readonly lesson: string;
  /** The learner answers it after the chapter. Without one, the evening has time for two earlier questions. */
  readonly question: string | null;
  /** For a chapter without a question: the one that its page offers. */
  readonly related?: string;
  /** Only the mock at the end has none. */
  readonly help: 'template' | 'words';
};

/** The most asked come first, so a short plan shortens and drops chapters from the end. */
export const chapters: readonly Chapter[] = [
  { lesson: 'seat-14a', question: 'booking', help: 'template' },
  { lesson: 'redis', question: 'redis-lock', help: 'template' },
  { lesson: 'fencing', question: 'long-job', help: 'template' },
  { lesson: 'redlock-debate', question: null, related: 'which-lock', help: 'template' },
  { lesson: 'trade-offs', question: 'which-lock', help: 'words' },
  { lesson: 'use-cases', question: 'cron', help: 'words' },
  { lesson: 'common-mistakes', question: null, related: 'long-job', help: 'template' },
  { lesson: 'idempotency', question: 'payments', help: 'words' },
  { lesson: 'sql', question: 'transfer', help: 'words' },
  { lesson: 'leader-election', question: 'leader', help: 'words' },
  { lesson: 'scale', question: 'flash-sale', help: 'words' },
  { lesson: 'sagas', question: 'order-saga', help: 'words' },
];

/** The slugs of the chapters. A plan deals other lessons only in its spare time. */
export const mainLessons: readonly string[] = chapters.map(({ lesson }) => lesson);

/** A visitor can read any of these alone, so the top of Lessons links to them. */
export const standaloneChapters: readonly string[] = ['use-cases', 'trade-offs', 'redlock-debate', 'common-mistakes'];

/** Stored plans name these chapters. Each has left its place and its first try to another. */
export const removedChapters: ReadonlyMap<string, string> = new Map([
  ['redlock', 'use-cases'],
  ['decide', 'trade-offs'],
]);

export const chapterNow = (slug: string): string => removedChapters.get(slug) ?? slug;

/**
 * Sections that joined a core after its release. A learner who has read the rest has read that core, and gets these in
 * spare time.
 */
export const promotedToCores: readonly string[] = [
  'seat-14a#taking-the-money',
  'redis#waiting-for-the-lock',
  'redlock-debate#pauses-and-restarts',
  'trade-offs#four-properties-of-a-good-lock',
];

/** A short plan keeps the cores of these chapters, whatever else it drops. */
export const essentialChapters: readonly string[] = ['seat-14a', 'redis', 'fencing'];

/** A plan keeps minutes for a second answer to these. A plan of one week does so only for the essential chapters. */
export const reservedQuestions: readonly string[] = ['booking', 'redis-lock', 'long-job', 'which-lock'];

export type PathExtra =
  /** The anchors of sections or folds that no evening deals. A reference lesson's top comes with its first ones. */
  | { readonly lesson: string; readonly sections: readonly string[] }
  /** `after` is a lesson about a system that the question takes for granted. */
  | { readonly answer: string; readonly after?: string }
  /** A “Find the bug” puzzle. */
  | { readonly exercise: string }
  /** The question whose answer template the learner fills. */
  | { readonly template: string }
  | { readonly play: 'puzzle' | 'wizard' };

/** What interviewers ask most comes first, and vendors late. List the sections that a question or puzzle needs too. */
export const extras: readonly PathExtra[] = [
  // A plan reserves the minutes for these two.
  { template: 'which-lock' },
  { play: 'wizard' },
  { lesson: 'isolation', sections: ['what-a-transaction-sees', 'when-a-snapshot-is-not-enough'] },
  {
    lesson: 'in-process',
    sections: ['a-mutex-one-thread-at-a-time', 'compare-and-swap-no-waiting', 'why-none-helps-on-a-second-server'],
  },
  { lesson: 'caches', sections: ['stopping-a-cache-stampede'] },
  { answer: 'cache-stampede' },
  { lesson: 'queues', sections: ['duplicate-messages', 'queue-consumers-hold-leases-too', 'give-each-key-one-owner'] },
  {
    lesson: 'consensus',
    sections: ['how-raft-confirms-a-write', 'how-raft-elects-a-leader', 'how-many-servers-and-where'],
  },
  { lesson: 'incidents', sections: ['after-a-double-charge'] },
  { answer: 'double-charge' },
  { exercise: 'ticket-sale' },
  { lesson: 'sql-locks', sections: ['when-deadlocks-keep-happening', 'booking-five-nights-together'] },
  { answer: 'hotel-stay' },
  { lesson: 'rate-limits', sections: ['rate-limiting'] },
  {
    lesson: 'lock-service',
    sections: ['design-your-own-lock-service'],
  },
  { answer: 'lock-service' },
  { answer: 'rate-limit' },
  { answer: 'file' },
  { lesson: 'lock-service', sections: ['records-and-renewals', 'what-the-service-cannot-promise'] },
  { exercise: 'meeting-room' },
  {
    lesson: 'use-cases',
    sections: ['can-a-scheduler-guarantee-one-run', 'missed-and-overlapping-runs', 'when-the-winner-crashes'],
  },
  { lesson: 'leader-election', sections: ['failure-detection-and-flapping', 'one-fact-changes'] },
  { play: 'puzzle' },
  { exercise: 'payout-batch' },
  {
    lesson: 'in-process',
    sections: [
      'a-semaphore-a-few-at-a-time',
      'a-condition-variable-wait-for-a-change',
      'a-read-write-lock-many-readers-or-one-writer',
      'memory-visibility-a-write-that-is-never-seen',
      'races-across-await',
      'check-yourself',
    ],
  },
  { lesson: 'isolation', sections: ['mysql-locks-the-gaps', 'two-phase-locking', 'check-yourself'] },
  {
    lesson: 'caches',
    sections: [
      'when-redis-is-down',
      'misses-that-a-lock-does-not-cure',
      'a-cache-is-a-second-store',
      'ann-still-sees-her-old-address',
      'check-yourself',
    ],
  },
  { lesson: 'queues', sections: ['when-you-cannot-choose-the-order', 'check-yourself'] },
  {
    lesson: 'consensus',
    sections: [
      'when-a-partition-heals',
      'paxos-and-what-no-algorithm-can-promise',
      'read-and-write-quorums',
      'check-yourself',
    ],
  },
  { lesson: 'use-cases', sections: ['one-ride-offer-per-driver', 'when-the-newest-holder-must-win'] },
  { lesson: 'kubernetes-lease', sections: ['how-the-election-works', 'the-three-timing-settings', 'two-leaders'] },
  { answer: 'kubernetes-leader', after: 'kubernetes-lease' },
  {
    lesson: 'sql-locks',
    sections: [
      'row-locks-wait-fail-or-skip',
      'locks-through-a-framework',
      'advisory-locks',
      'a-lease-row',
      'a-job-queue-in-a-table',
      'when-a-version-check-fails',
    ],
  },
  {
    lesson: 'rate-limits',
    sections: ['when-the-rate-limiter-fails', 'share-it-out-in-advance', 'building-a-waiting-room'],
  },
  {
    lesson: 'incidents',
    sections: ['when-everything-waits', 'when-redis-stops-answering', 'when-one-lock-is-stuck', 'check-yourself'],
  },
  {
    lesson: 'sagas',
    sections: [
      'two-relays-at-once',
      'a-saga-without-an-orchestrator',
      'between-a-saga-and-two-phase-commit',
      'one-fact-changes',
    ],
  },
  {
    lesson: 'lock-service',
    sections: [
      'more-than-one-holder',
      'waiters-fairness-and-read-write-locks',
      'a-semaphore-at-most-n-holders',
      'capacity-and-sharding',
      'safety-and-liveness',
    ],
  },
  { exercise: 'concert-seat' },
  { lesson: 'leases', sections: ['choosing-the-number', 'when-the-holder-must-stop'] },
  {
    lesson: 'clocks',
    sections: [
      'two-clocks-in-every-machine',
      'three-kinds-of-clock-error',
      'clocks-cannot-order-writes',
      'the-longest-and-shortest-lock-time-for-a-job',
    ],
  },
  {
    lesson: 'redis-client',
    sections: [
      'a-whole-lock-client',
      'why-a-script-and-not-a-transaction',
      'releasing-with-watch',
      'waiting-without-polling',
      'a-fencing-token-from-redis',
      'does-wait-fix-it',
    ],
  },
  { exercise: 'stock-count' },
  { exercise: 'video-encoder' },
  {
    lesson: 'zookeeper',
    sections: ['the-lock-recipe', 'when-the-holder-crashes', 'when-the-holder-is-cut-off', 'disconnected-means-stop'],
  },
  {
    lesson: 'etcd',
    sections: ['what-lock-does', 'when-a-waiter-loses-its-lease', 'what-the-lock-protects', 'what-jepsen-found'],
  },
];

/**
 * The placement test. A right answer that is no guess marks the ideas as known, until the learner fails one of the
 * cards.
 */
export const placement: readonly {
  readonly quiz: string;
  readonly ideas: readonly string[];
  readonly cards: readonly string[];
}[] = [
  {
    quiz: 'seat-14a-quiz-3',
    ideas: ['lost-update', 'conditional-write'],
    cards: ['seat-14a-race', 'seat-14a-conditional-update'],
  },
  {
    quiz: 'use-cases-quiz-3',
    ideas: ['unique-key', 'lock-gap', 'repeatable-work'],
    cards: ['seat-14a-constraint', 'use-cases-cron-key'],
  },
  {
    quiz: 'redis-quiz-acquire',
    ideas: ['atomic-acquire', 'unique-value'],
    cards: ['options-redis-acquire'],
  },
  { quiz: 'redis-quiz-release', ideas: ['owner-check'], cards: ['options-release'] },
  { quiz: 'leases-quiz-3', ideas: ['lease'], cards: ['recall-ttl-dilemma'] },
  { quiz: 'leases-quiz-4', ideas: ['renewal'], cards: ['recall-ttl-dilemma'] },
  { quiz: 'fencing-quiz-enforcer', ideas: ['fencing-check'], cards: ['recall-fencing-token'] },
  { quiz: 'leader-election-quiz-epoch', ideas: ['split-brain'], cards: ['use-cases-leader'] },
];

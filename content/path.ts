// What a plan teaches, in the order in which it is taught. A plan takes the parts of rank 1, then as many of the next
// rank as it has time for. content/manual/authoring.md explains the ranks and the rules.

/** The lessons for a reader who takes them whole. All others are for reference. */
export const mainLessons: readonly string[] = [
  'seat-14a',
  'thirty-seconds',
  'answer-template',
  'use-cases',
  'alternatives',
  'redis',
  'leases',
  'fencing',
  'options',
  'redlock',
  'leader-election',
  'sagas',
  'lock-service',
  'sql',
  'follow-ups',
];

/** 1: in every plan of 12 evenings. 2: the next answers and code to practise. 3: asked often. 4: asked next most. */
type Rank = 1 | 2 | 3 | 4;

export type PathPart = { readonly rank: Rank } & (
  | {
      readonly lesson: string;
      /** Anchors of sections and folds. A section does not include its folds. */
      readonly read: readonly string[];
      readonly cards: readonly string[];
    }
  /** `after` names passages that the question needs besides those of its ideas. */
  | { readonly answer: string; readonly after: readonly string[] }
  /** An exercise in code. `after` names passages that it needs besides the one that it links to. */
  | { readonly exercise: string; readonly after: readonly string[] }
  | { readonly play: 'puzzle' | 'wizard' }
);

const words = (text: string): readonly string[] => text.split(/\s+/).filter(Boolean);
const read = (rank: Rank, lesson: string, anchors: string, cards = ''): PathPart => ({
  rank,
  lesson,
  read: words(anchors),
  cards: words(cards),
});
const answer = (rank: Rank, id: string, after = ''): PathPart => ({ rank, answer: id, after: words(after) });
const exercise = (rank: Rank, id: string, after = ''): PathPart => ({ rank, exercise: id, after: words(after) });

export const path: readonly PathPart[] = [
  // The race, what a lock is, and the shape of an answer.
  read(
    1,
    'seat-14a',
    'the-race-in-four-steps the-fix-check-and-write-in-one-step holding-a-seat-during-checkout',
    'seat-14a-race seat-14a-conditional-update',
  ),
  read(
    3,
    'seat-14a',
    'would-a-lock-work follow-up-questions booking-five-nights-together check-yourself',
    'seat-14a-expired-hold seat-14a-checkout-order',
  ),
  read(
    1,
    'thirty-seconds',
    `why-a-distributed-lock-is-harder first-ask-what-it-is-for must-the-lock-itself-be-distributed
    your-thirty-second-answer`,
    'thirty-seconds-purposes',
  ),
  read(
    1,
    'answer-template',
    'what-goes-into-each-blank example-a-booking-without-a-lock',
    'answer-template-first-sentence',
  ),
  { rank: 1, play: 'puzzle' },
  read(1, 'need-a-lock', 'start-with-the-rule when-can-the-store-replace-the-lock'),
  read(3, 'need-a-lock', 'one-ride-offer-per-driver flash-sales when-redis-and-the-database-disagree'),
  answer(1, 'booking'),

  // Six use cases, and what replaces a lock in each.
  read(
    1,
    'use-cases',
    'inventory-and-booking payments cron-jobs rate-limiting leader-election files-and-objects in-the-interview',
    'use-cases-payment-crash use-cases-cron-key',
  ),
  read(3, 'use-cases', 'can-a-scheduler-guarantee-one-run when-the-rate-limiter-fails'),
  answer(4, 'rate-limit'),

  // A lock in Redis, and its lease.
  read(1, 'bathroom-key', 'the-analogy the-receipt-number'),
  read(
    1,
    'redis',
    'acquire release-and-extend what-can-still-go-wrong',
    'redis-crash-part options-redis-acquire options-release',
  ),
  exercise(2, 'ticket-sale', 'redis#release-and-extend'),
  read(
    1,
    'leases',
    'too-short-or-too-long choosing-the-number when-the-work-takes-longer-than-the-lease when-the-holder-must-stop',
    'leases-crash leases-long-work leases-heartbeat-pause',
  ),
  read(3, 'leases', 'a-worker-dies-during-an-hour-long-job', 'leases-takeover leases-formula'),
  answer(2, 'redis-lock'),
  answer(4, 'hotel-stay'),

  // Fencing, the other locks, and the Redlock debate.
  read(
    1,
    'fencing',
    'a-paused-holder-wakes-up what-the-resource-must-do where-the-number-comes-from what-fencing-does-not-fix',
    'fencing-who-checks recall-fencing-token',
  ),
  read(
    3,
    'fencing',
    'the-gap-before-the-store-sees-the-new-token fencing-a-job-in-object-storage is-this-how-chubby-works',
    'fencing-seal',
  ),
  answer(4, 'cron'),
  read(1, 'options', 'redlock zookeeper etcd the-database side-by-side', 'options-etcd-lock'),
  read(3, 'options', 'waiting-and-tokens-in-zookeeper'),
  read(1, 'redlock', 'the-algorithm the-argument-in-one-minute should-you-use-redlock', 'redlock-what-it-fixes'),
  read(1, 'redlock-debate', 'tokens summarising-the-debate', 'redlock-both-agree'),

  // Leaders, work across services, and the lock service.
  read(
    1,
    'leader-election',
    `why-have-a-leader electing-a-leader-with-a-lease electing-a-leader-without-consensus five-nodes-split-three-and-two
    when-the-old-leader-comes-back`,
    'leader-election-minority leader-election-first-step',
  ),
  read(3, 'leader-election', 'how-raft-elects-a-leader is-election-the-same-as-consensus'),
  answer(2, 'leader'),
  read(1, 'sagas', 'steps-and-compensations', 'sagas-compensate'),
  read(
    3,
    'sagas',
    'why-not-two-phase-commit when-a-compensation-keeps-failing the-transactional-outbox',
    'sagas-outbox',
  ),
  answer(4, 'file', 'use-cases#files-and-objects'),
  read(
    1,
    'lock-service',
    'the-api-and-the-data how-a-grant-survives-a-dead-server what-the-service-cannot-promise',
    'lock-service-commit',
  ),
  answer(4, 'cache-stampede', 'redis#more-on-cache-stampedes'),

  // How to choose, and what not to say.
  read(
    1,
    'three-mistakes',
    'one-just-use-redis-setnx two-set-a-long-ttl-to-be-safe three-locks-solve-all-concurrency-problems',
    'three-mistakes-safe-ttl',
  ),
  read(3, 'three-mistakes', 'fixes-that-fall-short'),
  read(3, 'redis', 'a-whole-lock-client'),
  exercise(2, 'payout-batch', 'redis#acquire leases#too-short-or-too-long'),
  read(1, 'properties', 'deadlock-freedom fault-tolerance fencing'),
  read(1, 'decide', 'four-questions-in-this-order correctness you-already-have-a-database kubernetes'),
  { rank: 1, play: 'wizard' },
  read(1, 'recall-table', 'eight-short-answers follow-ups-on-choosing-a-lock'),

  // The follow-ups that are asked most: retries, row locks, and running a lock.
  read(
    3,
    'alternatives',
    `optimistic-or-pessimistic-locking user-profiles-versus-popular-stock make-retries-harmless
    building-idempotency-yourself give-each-key-one-owner`,
    'alternatives-optimistic',
  ),
  read(3, 'lost-replies', 'retrying-a-payment the-card-was-charged-and-then-you-crashed duplicate-messages'),
  read(
    3,
    'sql',
    'row-locks-wait-fail-or-skip a-job-queue-in-a-table hot-rows deadlocks-and-isolation',
    'sql-skip-locked',
  ),
  read(
    3,
    'follow-ups',
    `ten-thousand-clients-wait-for-that-lock what-if-the-lock-service-is-down is-your-lock-service-cp-or-ap
    and-across-two-regions what-is-on-your-dashboard a-lock-is-stuck-can-you-break-it-by-hand how-would-you-test-it`,
  ),
  answer(3, 'payments'),
  read(3, 'zookeeper', 'the-lock-recipe disconnected-means-stop'),
  read(3, 'sql', 'four-tools advisory-locks isolation-levels-and-write-skew'),
  read(3, 'lock-service', 'waiters-fairness-and-read-write-locks a-semaphore-at-most-n-holders capacity-and-sharding'),
  read(
    3,
    'other-mistakes',
    'the-longest-and-shortest-lock-time-for-a-job missed-and-overlapping-runs ignoring-contention choosing-the-wrong-granularity',
  ),
  answer(3, 'lock-service', 'lock-service#the-api-and-the-data'),

  // The code that a candidate may be asked to write.
  read(4, 'seat-14a', 'confirming-a-hold-in-sql'),
  read(4, 'use-cases', 'the-table-of-runs the-rate-limiters-script'),
  read(4, 'alternatives', 'idempotency-tables-in-sql'),
  read(4, 'lock-service', 'the-semaphores-script'),
  read(4, 'sql', 'a-transfer-in-sql'),

  // The next most asked.
  answer(4, 'transfer'),
  answer(4, 'flash-sale'),
  answer(4, 'long-job', 'sql#a-job-queue-in-a-table'),
  read(
    4,
    'kubernetes-lease',
    'how-the-election-works the-three-timing-settings two-leaders make-the-work-safe-to-repeat',
    'kubernetes-lease-next-write',
  ),
  answer(4, 'kubernetes-leader', 'kubernetes-lease#two-leaders kubernetes-lease#make-the-work-safe-to-repeat'),
  read(
    4,
    'redis',
    'redisson-watchdog-and-reentrancy a-fencing-token-from-redis check-yourself',
    'redis-watchdog redis-stampede',
  ),
  exercise(4, 'stock-count', 'redis#acquire redis#release-and-extend'),
  exercise(4, 'video-encoder', 'fencing#where-the-number-comes-from redis#a-whole-lock-client'),
  read(4, 'lost-replies', 'retrying-a-release-or-renewal is-exactly-once-delivery-possible', 'lost-replies-ack'),
  read(4, 'leases', 'visibility-timeouts-in-queues check-yourself'),
  read(4, 'fencing', 'partial-updates-retries-and-reads check-yourself', 'fencing-random'),
  read(4, 'failover', 'one-lock-granted-twice does-wait-fix-it availability-and-safety'),
  read(4, 'leader-election', 'failure-detection-and-flapping check-yourself'),
  read(4, 'sagas', 'orchestration-or-choreography duplicates-and-order-at-the-consumer'),
  read(4, 'sql', 'why-no-token-is-needed-here when-the-client-disappears check-yourself'),
  read(4, 'etcd', 'what-lock-does what-the-lock-protects'),
  read(4, 'pauses', 'five-causes-of-pauses why-checking-the-lease-cannot-close-the-gap what-helps'),
  read(4, 'clocks', 'two-clocks-in-every-machine what-ntp-cannot-fix daylight-saving-time-and-cron'),
  read(4, 'other-mistakes', 'promising-too-much assuming-that-it-works'),
  read(4, 'spanner', 'there-is-no-truetime-lock how-spanner-locks the-cost-of-crossing-regions'),
  read(4, 'answer-template', 'defending-the-heartbeat-and-the-token the-full-two-minute-answer'),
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
  { quiz: 'use-cases-quiz-3', ideas: ['unique-key', 'lock-gap', 'repeatable-work'], cards: ['use-cases-cron-key'] },
  {
    quiz: 'redis-quiz-acquire',
    ideas: ['atomic-acquire', 'unique-value'],
    cards: ['redis-crash-part', 'options-redis-acquire'],
  },
  { quiz: 'redis-quiz-release', ideas: ['owner-check'], cards: ['options-release'] },
  { quiz: 'leases-quiz-3', ideas: ['lease'], cards: ['leases-crash', 'leases-heartbeat-pause'] },
  { quiz: 'leases-quiz-4', ideas: ['renewal'], cards: ['leases-long-work'] },
  { quiz: 'fencing-quiz-enforcer', ideas: ['fencing-check'], cards: ['fencing-who-checks', 'recall-fencing-token'] },
  { quiz: 'leader-election-quiz-epoch', ideas: ['split-brain'], cards: ['leader-election-first-step'] },
];

// Quiz questions about a run that the engine generates each time. One line for each: the scenario, the question, the
// property, and the card to review after a mistake. A question belongs to the lesson of its card.
import type { PropertyId } from '#lib/lock/index.ts';

type HistoryQuestion = {
  readonly id: string;
  readonly demo: string;
  readonly property: PropertyId;
  readonly ask: 'safe' | 'step' | 'refused';
  readonly card: string;
  readonly depth: 'mid' | 'senior' | 'staff';
};

function of(
  id: string,
  demo: string,
  ask: HistoryQuestion['ask'],
  property: PropertyId,
  card: string,
  depth: HistoryQuestion['depth'] = 'mid',
): HistoryQuestion {
  return { id: `history-${id}`, demo, property, ask, card, depth };
}

export const histories: readonly HistoryQuestion[] = [
  of('seat-14a-refused', 'seat-14a-two', 'refused', 'no-double-effect', 'seat-14a-race'),
  of('bathroom-key-safe', 'bathroom-key', 'safe', 'no-stale-write', 'recall-ttl-too-short'),
  of('bathroom-key-step', 'bathroom-key', 'step', 'one-believer', 'recall-ttl-too-short'),
  of('two-leaders-safe', 'two-leaders', 'safe', 'one-believer', 'leader-election-two-leaders'),
  of('two-leaders-refused', 'two-leaders', 'refused', 'no-lost-update', 'use-cases-leader'),
  of('zookeeper-cut-off-safe', 'zookeeper-cut-off', 'safe', 'one-believer', 'zookeeper-disconnected', 'senior'),
  of('database-transaction-safe', 'database-transaction', 'safe', 'one-believer', 'options-db-together', 'senior'),
  of('redlock-clock-jump-step', 'redlock-clock-jump', 'step', 'one-believer', 'redlock-jump-majority', 'senior'),
  of('redlock-restart-safe', 'redlock-restart', 'safe', 'one-believer', 'redlock-what-it-fixes', 'staff'),
  of('fast-server-clock-safe', 'fast-server-clock', 'safe', 'one-believer', 'leases-clock-directions', 'senior'),
  of('consul-lock-delay-refused', 'consul-lock-delay', 'refused', 'no-lost-update', 'fencing-lock-delay', 'staff'),
  of('pause-no-fence-safe', 'pause-no-fence', 'safe', 'no-lost-update', 'pauses-gap'),
  of('pause-no-fence-step', 'pause-no-fence', 'step', 'one-believer', 'fencing-two-believers'),
  of('pause-no-fence-refused', 'pause-no-fence', 'refused', 'no-stale-write', 'fencing-who-checks'),
  of('seat-14a-paused-step', 'seat-14a-paused', 'step', 'no-double-effect', 'pauses-gap'),
  of('two-pauses-safe', 'two-pauses-fence-writes', 'safe', 'no-lost-update', 'fencing-gap', 'senior'),
  of('pause-fence-seal-step', 'pause-fence-seal', 'step', 'one-believer', 'fencing-two-believers', 'senior'),
  of('token-again-safe', 'token-again', 'safe', 'rising-tokens', 'failover-equal-token', 'senior'),
  of('spanner-aborts-safe', 'spanner-aborts', 'safe', 'one-believer', 'spanner-outside', 'staff'),
  of('blind-delete-safe', 'blind-delete', 'safe', 'only-owner-releases', 'three-mistakes-blind-delete'),
  of('blind-delete-step', 'blind-delete', 'step', 'only-owner-releases', 'three-mistakes-blind-delete'),
  of('failover-forgets-safe', 'failover-forgets', 'safe', 'one-believer', 'failover-next-grant', 'senior'),
];

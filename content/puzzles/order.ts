// The order of all puzzles, from easy to hard. A system is fixed after it has been broken.

export const puzzleGroups: readonly { readonly title: string; readonly ids: readonly string[] }[] = [
  {
    title: 'Start here',
    ids: [
      'open-seat',
      'paused-holder',
      'careful-holder',
      'locked-seat',
      'wallet-payment',
      'ticket-sale',
      'dead-holder',
      'fix-dead-holder',
      'invoice-run',
    ],
  },
  {
    title: 'In the database',
    ids: ['flash-sale', 'concert-seat', 'export-queue', 'meeting-room', 'wallet-transfer', 'on-call', 'loyalty-points'],
  },
  {
    title: 'Late writes and late releases',
    ids: [
      'late-packet',
      'token-at-the-door',
      'fix-paused-holder',
      'bare-delete',
      'fix-bare-delete',
      'cache-rebuild',
      'own-value-only',
      'payout-batch',
      'stock-count',
      'email-digest',
      'one-transaction',
    ],
  },
  {
    title: 'Clocks, networks and failovers',
    ids: [
      'fast-clock',
      'nightly-backup',
      'lost-grant',
      'search-index',
      'failover',
      'same-number',
      'fix-failover',
      'consistent-record',
      'cut-off',
      'fix-hung-worker',
      'fix-double-job',
    ],
  },
  {
    title: 'The hard ones',
    ids: [
      'released-twice',
      'two-ms-left',
      'fencing-gap',
      'fix-fencing-gap',
      'sealed',
      'video-encoder',
      'clock-jump',
      'fix-clock-jump',
      'forgetful-node',
      'from-scratch',
    ],
  },
];

export const puzzleOrder: readonly string[] = puzzleGroups.flatMap(({ ids }) => ids);

// What a live demo needs to stand alone, on its own page and in the gallery. The first leads the gallery, and the
// others follow their chapters.

export type LivePage = {
  readonly id: string;
  readonly title: string;
  /** Who A and B are, and what is at stake. */
  readonly story: string;
  /** The chapter that explains it. */
  readonly chapter: string;
  /** The run that stands for it on home and in thumbnails, as the `on` and `do` of an address. */
  readonly picture: readonly [on: string, presses: string];
};

export const livePages: readonly LivePage[] = [
  {
    id: 'five-locks',
    title: 'Five locks, one fault',
    story: 'Ann has €100. Worker A adds €20, and worker B €50. Which lock keeps both payments?',
    chapter: 'trade-offs',
    picture: ['', 'freeze@8'],
  },
  {
    id: 'seat-14a',
    title: 'One seat, two buyers',
    story: 'Ann asks server A for seat 14A, and Ben asks server B. Only one of them may get it.',
    chapter: 'seat-14a',
    picture: ['', 'send@3'],
  },
  {
    id: 'redis',
    title: 'A lock on one Redis',
    story: 'Ann waits for a report. Workers A and B share a lock, so that only one of them renders it.',
    chapter: 'redis',
    picture: ['', 'crash@8'],
  },
  {
    id: 'fencing',
    title: 'The frozen holder',
    story: 'Ann has €100. Worker A adds €20, and worker B €50. Their lock expires after 30 seconds.',
    chapter: 'fencing',
    picture: ['', 'freeze@8-62'],
  },
  {
    id: 'redlock-debate',
    title: 'Redlock on five servers',
    story: 'Worker A or B must send Ann one invoice. The lock needs three of the five servers.',
    chapter: 'redlock-debate',
    picture: ['check', 'jump@11'],
  },
  {
    id: 'token-twice',
    title: 'The same token twice',
    story: 'Ann has €100. Worker A adds €20, and worker B €50. Redis gives out their fencing tokens.',
    chapter: 'trade-offs',
    picture: ['token', 'kill@6'],
  },
  {
    id: 'nightly-job',
    title: 'The nightly job',
    story: 'Servers A and B both start tonight’s billing job. Ann must get only one invoice for €90.',
    chapter: 'use-cases',
    picture: ['', 'kill@6'],
  },
  {
    id: 'long-ttl',
    title: 'A long TTL, to be safe?',
    story: 'Worker A renders Ann’s report, and may be slow or crash. B waits for the lock.',
    chapter: 'common-mistakes',
    picture: ['long', 'crash@5'],
  },
  {
    id: 'idempotency',
    title: 'The lost reply',
    story: 'Worker A asks a provider to charge Ann’s card €60. If no reply comes, A asks again.',
    chapter: 'idempotency',
    picture: ['', 'drop@7'],
  },
  {
    id: 'sql',
    title: 'Two transfers at once',
    story: 'Ann has €100. In transaction A she pays Ben €80, and in B he pays her €30.',
    chapter: 'sql',
    picture: ['lock', 'start@3'],
  },
  {
    id: 'leader-election',
    title: 'Two leaders',
    story: 'Ann’s shop is owed €4,000. Servers A and B elect a leader in etcd to approve the payout.',
    chapter: 'leader-election',
    picture: ['', 'freeze@8-54'],
  },
  {
    id: 'scale',
    title: 'The flash sale',
    story: 'All buyers need the same stock row, and the shop has 20 database connections.',
    chapter: 'scale',
    picture: ['', 'crowd@3'],
  },
  {
    id: 'sagas',
    title: 'Paid, but not shipped',
    story: 'Ann orders a bicycle for €600. Worker A calls three services: stock, payment and shipping.',
    chapter: 'sagas',
    picture: ['', 'fail@7'],
  },
];

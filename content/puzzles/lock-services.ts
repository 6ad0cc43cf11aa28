// Puzzles about the lock service, which is a distributed system too: it fails over, loses contact with its clients, and
// forgets.
import { puzzleOf } from '#lib/puzzles/puzzle.ts';
import { choicesOf } from '../failures.ts';

export const lockServices = [
  puzzleOf(choicesOf('F4'), {
    id: 'failover',
    title: 'The failover',
    story:
      'The Redis primary copies each write to its replica after a short delay. The primary may fail once, and the replica takes over.',
    goal: 'Make two clients believe at the same moment that they hold the lock.',
    breaks: 'one-believer',
    hints: [
      'The primary answers the client without waiting for the replica to get its copy.',
      'Let A’s SET reach redis1, and fail over immediately: the OK is on its way to A, and the copy has not reached redis2. Then press Run.',
    ],
    lesson: 'options',
  }),
  puzzleOf(choicesOf('F14'), {
    id: 'same-number',
    title: 'The same number twice',
    story:
      'Each grant includes a token from a counter, so that the store can tell an old holder from a new one. The counter is copied to the replica a little later.',
    goal: 'Make the lock service issue a token that is no higher than an earlier one.',
    breaks: 'rising-tokens',
    hints: [
      'The counter is replicated like any other key. What value does the replica have when it takes over?',
      'Let A’s SET reach redis1, where the counter gives it token 1. Fail over before the copy arrives, and run until B is granted the lock.',
    ],
    lesson: 'options',
  }),
  puzzleOf(choicesOf('F10'), {
    id: 'cut-off',
    title: 'Cut off from ZooKeeper',
    story:
      'A session lasts 30 ms and is kept alive while its holder works. One client may be cut off from the service for 60 ms. It logs the error and keeps working.',
    goal: 'Make two clients believe at the same moment that they hold the lock.',
    breaks: 'one-believer',
    hints: [
      'Who ends a session, and how does the client learn of it?',
      'Wait until A has the lock, then cut A off. The service gets no heartbeats, expires the session and grants the lock to B.',
    ],
    lesson: 'options',
  }),
  puzzleOf(
    { ...choicesOf('F2'), lock: 'etcd', renew: 'third', hold: 20 },
    {
      id: 'consistent-record',
      title: 'A record that is never wrong',
      story:
        'etcd uses consensus, so it never records two holders. The lease of 30 ms is renewed every 10 ms while its holder runs. You may pause one client for 60 ms.',
      goal: 'Make two clients believe at the same moment that they hold the lock.',
      breaks: 'one-believer',
      hints: [
        'Consensus makes the servers agree on the holder. How would a paused client learn that the holder has changed?',
        'Wait until A has the lock, then pause A so that it stops renewing. Press Run: B gets the lock while A still believes that it is the holder.',
      ],
      lesson: 'properties',
    },
  ),
];

export const redlocks = [
  puzzleOf(choicesOf('F5'), {
    id: 'clock-jump',
    title: 'The clock jump',
    story:
      'Redlock runs on three Redis nodes, and a client needs two of them to hold the lock. The wall clock of redis3 may jump forward by 60 ms, once.',
    goal: 'Make two clients believe at the same moment that they hold the lock.',
    breaks: 'one-believer',
    hints: [
      'Any two majorities share at least one node. How could that node lose A’s key?',
      'Deliver A’s SET to redis1 and redis3, and B’s to redis2 before A’s. Let the clock of redis3 jump, so that A’s key expires there, and deliver B’s SET to redis3.',
    ],
    lesson: 'redlock',
  }),
  puzzleOf(choicesOf('F12'), {
    id: 'forgetful-node',
    title: 'The node that forgets',
    story: 'Now the three nodes keep nothing on disk. You may crash redis3 once and restart it with an empty memory.',
    goal: 'Make two clients believe at the same moment that they hold the lock.',
    breaks: 'one-believer',
    hints: [
      'If a node forgets that it granted the lock to A, what does it tell B?',
      'Deliver B’s SET to redis2 before A’s, so that A has redis1 and redis3. Crash redis3 and start it again, empty, before B’s SET reaches it.',
    ],
    lesson: 'redlock',
  }),
];

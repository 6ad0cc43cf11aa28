// Puzzles about releases. A release is a write like any other: it can be late, be lost, or hit a lock that now belongs
// to another client.
import { puzzleOf } from '#lib/puzzles/puzzle.ts';
import { choicesOf } from '../failures.ts';

export const releases = [
  puzzleOf(choicesOf('F9'), {
    id: 'bare-delete',
    title: 'The bare DEL',
    story:
      'Both clients release the lock with DEL, which deletes the key without checking its owner. You may pause one of them for 33 ms, a little longer than the lease.',
    goal: 'Make a client delete another client’s lock.',
    breaks: 'only-owner-releases',
    hints: [
      'A always deletes the key when it finishes. Who could hold the lock by then?',
      'A must wake up while B is working. Pause A soon after it gets the lock, then press Run. A’s DEL arrives after B’s grant.',
    ],
    lesson: 'three-mistakes',
  }),
  puzzleOf(
    { ...choicesOf('F9'), release: 'safe', timing: 'every-ms' },
    {
      id: 'own-value-only',
      title: 'Compare, then delete',
      story:
        'You have the same two clients and the same pause. Each lock holds a value that only its holder knows, and the server deletes the key only if the value matches.',
      goal: 'Make a client delete another client’s lock.',
      breaks: 'only-owner-releases',
      hints: [
        'The late release arrives as before. What does the server check before it deletes?',
        'The server compares and deletes in one atomic step, and values are never used twice. If you cannot break it, claim that it holds.',
      ],
      lesson: 'three-mistakes',
    },
  ),
  puzzleOf(choicesOf('F8'), {
    id: 'released-twice',
    title: 'Released twice',
    story:
      'Clients release the lock with a plain DEL, and retry if they get no reply. You may drop one reply from the lock server.',
    goal: 'Make a client delete another client’s lock.',
    breaks: 'only-owner-releases',
    hints: [
      'A retry is only safe if the command can run twice without harm. Can DEL?',
      'Drop the reply to A’s DEL, and step until A retries. Then let B retry, and deliver B’s SET before A’s second DEL.',
    ],
    lesson: 'three-mistakes',
  }),
  puzzleOf(choicesOf('F7'), {
    id: 'lost-grant',
    title: 'The lost grant',
    story:
      'A client that gets no reply to SET NX sends the same command again. You may drop one reply. The lock promises that a waiting client gets it within 24 ms.',
    goal: 'Keep a client waiting longer than promised while neither client is using the lock.',
    breaks: 'nobody-stuck',
    hints: [
      'If the first SET NX succeeded, what does the retry return?',
      'Drop the “OK” on its way to A, then press Run. A’s own key now blocks both A’s retry and B.',
    ],
    lesson: 'options',
  }),
];

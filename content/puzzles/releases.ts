// Puzzles about releases. A release is a write like any other: it can be late, be lost, or hit a lock that now belongs
// to another client.
import { puzzleOf } from '#lib/puzzles/puzzle.ts';
import { choicesOf } from '../failures.ts';
import { statement } from '../scenarios/catalogue/scenes.ts';

export const releases = [
  puzzleOf(choicesOf('F9'), {
    id: 'bare-delete',
    title: 'The bare DEL',
    story:
      'Both workers release the lock with DEL, which does not check the owner. You may freeze one for 33 s, a little longer than the lease.',
    goal: 'Make a worker delete another worker’s lock.',
    breaks: 'only-owner-releases',
    hints: [
      'A always deletes the key when it finishes. Who could hold the lock by then?',
      'Freeze A as soon as it takes the lock. A wakes up while B is working, and its DEL hits B’s lock.',
    ],
    lesson: 'redis',
    scene: statement,
  }),
  puzzleOf(
    { ...choicesOf('F9'), release: 'safe', timing: 'every-ms' },
    {
      id: 'own-value-only',
      title: 'Compare, then delete',
      story:
        'Now each lock holds a value that only its holder knows, and Redis deletes the key only if the value matches. You have one freeze of 33 s.',
      goal: 'Make a worker delete another worker’s lock.',
      breaks: 'only-owner-releases',
      hints: [
        'The late release arrives as before. What does the server check before it deletes?',
        'Redis compares and deletes in one step, and no value is used twice. If you cannot break it, say that it holds.',
      ],
      lesson: 'redis',
      scene: statement,
    },
  ),
  puzzleOf(choicesOf('F8'), {
    id: 'released-twice',
    title: 'Released twice',
    story:
      'Workers release the lock with a plain DEL, and retry if they get no reply. You may lose one reply from Redis.',
    goal: 'Make a worker delete another worker’s lock.',
    breaks: 'only-owner-releases',
    hints: [
      'A retry is only safe if the command can run twice without harm. Can DEL?',
      'Lose the reply to A’s release. Let B take the lock before A releases it again.',
    ],
    lesson: 'lost-replies',
    scene: statement,
  }),
  puzzleOf(choicesOf('F7'), {
    id: 'lost-grant',
    title: 'The lost grant',
    story:
      'A worker that gets no reply to SET NX sends it again. The lock promises that a waiting worker gets it within 24 s. You may lose one reply.',
    goal: 'Keep a worker waiting longer than promised, while the lock is unused.',
    breaks: 'nobody-stuck',
    hints: [
      'If the first SET NX succeeded, what does the retry return?',
      'Let A take the lock, and lose the reply. A’s own key now blocks both A’s retry and B.',
    ],
    lesson: 'lost-replies',
    scene: statement,
  }),
];

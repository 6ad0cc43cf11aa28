import { expect, test } from 'vitest';
import { summary } from '../types.ts';
import { packChapters } from './packed-chapters.ts';

test('a break leaves more of a core than its summary, so that the next evening goes on with it', () => {
  const passages = ['intro', 'one', 'two', summary].map((anchor) => ({
    anchor,
    minutes: 2,
    isCore: true,
    isCredited: anchor === summary,
  }));
  const room = { minutes: 6, forCards: 0 };
  const { evenings } = packChapters([{ lesson: 'any', passages }], { evenings: [room, room] });
  expect(evenings[1]).toMatchObject([{ passages: ['two', summary] }]);
});

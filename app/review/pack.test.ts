import { expect, test } from 'vitest';
import { backingOf } from '#components/cards/backing.ts';
import type { SessionProps } from '#components/review/session-props.ts';
import { allCards } from '#lib/node/content/cards.ts';
import { allLessons } from '#lib/node/content/lessons.ts';
import { dayAt } from '#lib/study/day.ts';
import { newMemory } from '#lib/study/schedule.ts';
import { pack, unpack } from './pack.ts';

test('every card of the course, and any text of an own card, arrives unchanged', () => {
  const question = '</script> \\u0041 \\é 锁 🔒 \ud800 \n\u2028"';
  const cards = [...allCards(), { ...allCards()[0]!, id: 'own_1', question, demo: undefined, own: { gap: 2 } }];
  const lessons = allLessons();
  const props: SessionProps = {
    ...{ viewerId: 'one', chosen: null, lessonTitles: {}, faces: {}, nextDue: null, now: 0, today: dayAt(0, 'UTC') },
    cards: cards.map((card, version) => ({
      card,
      version,
      ...(version % 2 ? { memory: null } : { memory: newMemory(version), front: true }),
    })),
    backings: Object.fromEntries(cards.map((card) => [card.id, backingOf(card, lessons)])),
  };
  expect(unpack(pack(props))).toEqual(props);
});

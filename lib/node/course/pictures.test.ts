// What must stay true of the pictures that explain answers, when a demo or a diagram changes.
import { expect, test } from 'vitest';
import { answerPictures } from '#content/answer-pictures.ts';
import { quickRecallCards } from '#content/essential-cards.ts';
import { liveDemoOf } from '#content/live/index.ts';
import { type DrawnPicture, diagramWidth } from '#lib/cards/answer-picture.ts';
import { linkedRunOf } from '#lib/demo/live/address.ts';
import { play } from '#lib/demo/live/play.ts';
import { queryOf } from '#lib/demo/live/setting.ts';
import { backingOf } from './backing.ts';
import { allCards, cardById } from './cards.ts';
import { drawPictures } from './diagrams/drawn-pictures.ts';
import { allLessons } from './lessons.ts';
import { pictureOf } from './pictures.ts';
import { cardSchema, quizSchema } from './schema.ts';

const drawn = drawPictures();
const ids = Object.keys(answerPictures);

function heightOf(picture: DrawnPicture): number {
  if ('story' in picture) return picture.story.height;
  const [, width, height] = /viewBox="\S+ \S+ (\S+) ([\d.]+)"/.exec(picture.svg)!;
  return (diagramWidth * Number(height)) / Number(width);
}

test('every picture is used, and no card has two', () => {
  const used = allLessons().flatMap(({ cards, quizzes, roundQuizzes }) =>
    [...cards, ...quizzes, ...roundQuizzes].flatMap((one) => one.picture ?? []),
  );
  expect(new Set(used)).toEqual(new Set(ids));
  expect(allCards().filter(({ picture, diagram }) => picture && diagram)).toEqual([]);
});

test('an unknown picture stops the build', () => {
  const named = { id: 'x', picture: 'none' };
  expect(() => cardSchema.parse({ ...named, q: 'Why?', a: 'So.' })).toThrow('answer-pictures');
  expect(() => quizSchema.parse({ ...named, kind: 'single', question: 'Why?', card: 'x' })).toThrow('answer-pictures');
});

test('the cards that every plan asks have a picture', () => {
  expect(quickRecallCards.filter((id) => !backingOf(cardById(id)!, allLessons()).picture)).toEqual([]);
});

test('each picture is as high as the room that is kept for it', () => {
  for (const id of ids) expect.soft(pictureOf(id).height, id).toBe(Math.ceil(heightOf(drawn[id]!)));
});

test('each picture has a text alternative, and a short sentence whose numbers it has too', () => {
  const numbersIn = (text: string): string[] => text.match(/\d+/g) ?? [];
  for (const [id, picture] of Object.entries(drawn)) {
    const { says } = pictureOf(id);
    const labels = 'story' in picture ? picture.story.labels.map(({ text }) => text) : [];
    expect.soft(picture.text, id).not.toBe('');
    expect.soft(says.length, id).toBeLessThanOrEqual(110);
    expect.soft(numbersIn(`${picture.text} ${labels}`), id).toEqual(expect.arrayContaining(numbersIn(says)));
  }
});

test('the link of a live run plays all its presses, and only these runs end without harm', () => {
  const unharmed = Object.entries(answerPictures).flatMap(([id, { live }]) => {
    if (!live) return [];
    const demo = liveDemoOf(live[0]);
    const address = new URL(pictureOf(id).href!, 'http://localhost');
    const linked = linkedRunOf(demo, address);
    if (linked.kind !== 'here') throw new Error(`${address} opens no run`);
    const { setting, outcome } = play(demo, linked.setting);
    expect(queryOf(setting)).toContain(address.search);
    return outcome === 'harmed' ? [] : id;
  });
  expect(unharmed).toEqual([
    'second-sale-refused',
    'same-order',
    'retry-with-key',
    'key-with-ttl',
    'owner-check',
    'wasted-render',
    'renewed-ttl',
    'crash-after-renewal',
    'token-refused',
    'row-lock-aborted',
    'epoch-refused',
  ]);
});

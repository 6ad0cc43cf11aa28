import { describe, expect, test } from 'vitest';
import { depths } from '#lib/cards/card.ts';
import { parse } from './mdx.ts';
import { minutesAt, passagesOf } from './minutes.ts';

const words = (count: number) => Array.from({ length: count }, (_, at) => `word${at}`).join(' ');

describe('the minutes of a text', () => {
  const minutes = (text: string): number[] => passagesOf(parse(text)).map((passage) => passage.minutes);

  test('count 200 words as a minute, and a demo as half of one', () => {
    expect(minutes(`${words(400)}\n\n<Demo id="x" />`)).toEqual([2.5]);
  });

  test('count a diagram like 60 words', () => {
    expect(minutes('<Diagram id="x" />')).toEqual(minutes(words(60)));
  });

  test('count a question with its options, their reasons and the time to answer', () => {
    const quiz = `<Quiz core question="${words(100)}">\n<Option why="${words(50)}">${words(50)}</Option>\n</Quiz>`;
    expect(minutes(quiz)[0]).toBeCloseTo(1.1);
  });

  test('count a fold by itself, and only from its level on', () => {
    const fold = (level: string): string => `<Depth level="${level}">\n\n### ${words(50)}\n\n${words(200)}\n\n</Depth>`;
    const text = `${fold('senior')}\n\n${words(200)}\n\n${fold('staff')}`;
    expect(minutes(text)).toEqual([1, 1.25, 1.25]);
    expect(depths.map((depth) => minutesAt(passagesOf(parse(text)), depth))).toEqual([1, 2, 4]);
  });

  test('count only the cards of the core', () => {
    const sides = `q="${words(100)}" a="${words(100)}"`;
    expect(minutes(`<Card core ${sides} />\n\n<Card ${sides} />`)).toEqual([1]);
  });

  test('start again at each heading of the second level, with the anchor that the page gives it', () => {
    const found = passagesOf(parse(`${words(3)}\n\n## Twice\n\n### Twice\n\n${words(3)}\n\n## Twice\n\n${words(3)}`));
    expect(found.map(({ anchor }) => anchor)).toEqual(['intro', 'twice', 'twice-2']);
  });
});

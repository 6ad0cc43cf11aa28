import { describe, expect, test } from 'vitest';
import { depths } from '#lib/cards/card.ts';
import { lessonFigure } from '../diagrams/drawings.ts';
import { parse } from './mdx.ts';
import { minutesAt, passagesOf, wordsIn } from './minutes.ts';

const words = (count: number) => Array.from({ length: count }, (_, at) => `word${at}`).join(' ');

describe('the minutes of a text', () => {
  const minutes = (text: string): number[] => passagesOf(parse(text)).map((passage) => passage.minutes);

  test('count 200 words as a minute, with the title and the question above the text', () => {
    expect(passagesOf(parse(words(380)), { top: words(20) })[0].minutes).toBeCloseTo(2);
  });

  test('count the labels of a diagram, and its caption unless it is on a card', () => {
    const { svg, caption } = lessonFigure('fencing');
    const wordsOf = (text: string): number => passagesOf(parse(text))[0].words;
    const labels = wordsOf('<Card core diagram="fencing" />');
    expect(labels).toBeCloseTo(wordsIn(svg.replace(/<[^>]*>/g, ' ').replace(/ \d /g, ' ')), -1);
    expect(wordsOf('<Diagram id="fencing" />')).toBe(labels + wordsIn(caption));
  });

  test('count an order of statements with its task, 90 words of its own and four decisions', () => {
    expect(minutes(`<Orders id="x" ask="${words(10)}" />`)[0]).toBeCloseTo(0.5 + 20 / 60);
  });

  test('count a question with its options, its verdict, and the reasons of the right option and of one wrong one', () => {
    const option = (mark: string): string => `<Option ${mark} why="${words(50)}">${words(20)}</Option>`;
    const quiz = `<Quiz core question="${words(32)}">\n${['correct', '', ''].map(option).join('\n')}\n</Quiz>`;
    expect(minutes(quiz)[0]).toBeCloseTo(1 + 5 / 60);
  });

  test('count the first try’s typing, its choice, a switch and the time that its live demo plays', () => {
    const way = `<Way says="${words(10)}" />`;
    const [passage] = passagesOf(parse(`<Try>\n${way}\n${way}\n</Try>`), { demoSeconds: 50 });
    expect(passage.words).toBe(100);
    expect(passage.minutes).toBeCloseTo(0.5 + (30 + 5 + 5 + 50) / 60);
  });

  test('count a fold by itself, and only from its level on', () => {
    const fold = (level: string): string => `<Depth level="${level}">\n\n### ${words(50)}\n\n${words(200)}\n\n</Depth>`;
    const text = `${fold('senior')}\n\n${words(200)}\n\n${fold('staff')}`;
    expect(minutes(text)).toEqual([1, 1.25, 1.25]);
    expect(depths.map((depth) => minutesAt(passagesOf(parse(text)), depth))).toEqual([1, 2, 4]);
  });

  test('count only the cards of the core', () => {
    const sides = `q="${words(100)}" a="${words(100)}"`;
    expect(minutes(`<Card core ${sides} />\n\n<Card ${sides} />`)[0]).toBeCloseTo(1 + 5 / 60);
  });

  test('start again at each heading of the second level, with the anchor that the page gives it', () => {
    const found = passagesOf(parse(`${words(3)}\n\n## Twice\n\n### Twice\n\n${words(3)}\n\n## Twice\n\n${words(3)}`));
    expect(found.map(({ anchor }) => anchor)).toEqual(['intro', 'twice', 'twice-2']);
  });
});

test('a section has its mark, the top is core, and a fold is only on the page', () => {
  const fold = '<Depth level="senior">\n\n### Fold\n\n</Depth>';
  const text = ['Top', '## A', '<Section is="dealt" />', '## B', '<Section is="core" />', fold, '## C'].join('\n\n');
  expect(passagesOf(parse(text)).map(({ mark }) => mark)).toEqual(['core', 'dealt', 'core', 'page', 'page']);
});

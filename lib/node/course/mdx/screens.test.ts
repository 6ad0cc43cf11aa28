// How a lesson is cut into screens, and how the page learns of them.
import { createElement, type ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { lessons } from '../course.fixture.ts';
import { shownAt } from './folds.ts';
import { parse } from './mdx.ts';
import { render } from './render.ts';
import { screensOf } from './screens.ts';
import { wrapScreens } from './wrap-screens.ts';

const text = (lines: number): string => 'One word '.repeat(4 * (lines - 1)).trim() || 'Short';

const written: Readonly<Record<string, (lines: number) => string>> = {
  heading: () => '## Title',
  paragraph: (lines) => `${text(lines)}.`,
  'paragraph:': (lines) => `${text(lines)}:`,
  quote: (lines) => `<SayThis>${text(lines)}</SayThis>`,
  reply: (lines) => `<TakenApart>${text(lines)}</TakenApart>`,
  list: (lines) => `- ${text(lines)}`,
  demo: () => '<Demo id="a" />',
  prediction: () => '<Demo id="a" predict="b" />',
  card: () => '<Card core />',
  extra: () => '<Card />',
  question: () => '<Quiz core />',
  try: () => '<Try>\n\n<Way />\n\n</Try>',
  mark: () => '<Section is="core" />',
  fold: (lines) => `<Depth level="staff">\n\n### Deeper\n\n${text(lines)}\n\n<Card core />\n\n</Depth>`,
};

/** `paragraph 8` is a paragraph of eight lines. */
const mdxOf = (blocks: readonly string[]): readonly string[] =>
  blocks.map((block) => written[block.split(' ')[0]!]!(Number(block.split(' ')[1] ?? 2)));

function cut(lesson: string): string {
  const blocks = lesson.split(', ');
  const tree = parse(mdxOf(blocks).join('\n\n'));
  const names = new Map(tree.children?.map((node, at) => [node.position?.start.line, blocks[at]?.split(' ')[0]]));
  return screensOf(tree)
    .map(({ nodes }) => nodes.map((node) => names.get(node.position?.start.line) ?? 'folded').join(' '))
    .join(' | ');
}

test.each([
  ['short text stays together', 'heading, paragraph 8, quote 8', 'heading paragraph quote'],
  ['long text is spread evenly', 'quote 10, quote 10, quote 10, quote 8', 'quote quote | quote quote'],
  ['one line too many gets no screen', 'quote 26, quote 2', 'quote quote'],
  ['a heading starts a screen', 'paragraph, heading, heading, paragraph', 'paragraph | heading heading paragraph'],
  ['a question is alone', 'paragraph, question, question, quote', 'paragraph | question | question | quote'],
  ['cards wait for the end of a short text', 'quote, card, quote, card', 'quote quote | card | card'],
  ['a card between full screens stays', 'quote 20, card, quote 20', 'quote | card | quote'],
  ['a question keeps its heading', 'quote, heading, question', 'quote | heading question'],
  ['a prediction ends its screen', 'quote 22, paragraph, prediction, quote', 'quote | paragraph prediction | quote'],
  ['a picture without a question does not', 'paragraph, demo, quote', 'paragraph demo quote'],
  ['a list has its lead-in', 'quote 16, paragraph 4, list 20', 'quote | paragraph list'],
  ['a colon leads into anything', 'quote 16, paragraph: 4, quote 20', 'quote | paragraph: quote'],
  ['a reply stays with its line', 'quote 16, quote 4, reply 20', 'quote | quote reply'],
  ['a try has three screens', 'paragraph, try, heading, quote', 'paragraph try | try | try | heading quote'],
  ['marks and extra cards have none', 'heading, mark, quote, extra, quote', 'heading quote quote'],
  ['a fold has its own', 'quote, fold, quote', 'quote | folded folded | folded | quote'],
])('%s', (_, blocks, screens) => {
  expect(cut(blocks)).toBe(screens);
});

test('the page gives each block its screens, and a heading those of its section', async () => {
  const body = mdxOf(['paragraph', 'try', 'heading', 'mark', 'quote', 'card', 'quote', 'extra', 'fold']).join('\n\n');
  const Body = await render(body, wrapScreens(screensOf(parse(body))));
  type Props = { readonly first?: string; readonly last?: string; readonly children?: ReactNode };
  const spanned = ({ first, last, children }: Props): ReactNode => [`${first}-${last}(`, children, ')'];
  const named = { p: 'text', h2: 'heading', h3: 'title', SayThis: 'quote', Card: 'card', Way: 'way' };
  const components = {
    ...Object.fromEntries(Object.entries(named).map(([name, word]) => [name, () => word])),
    ...{ OnScreens: spanned, Try: spanned, Depth: spanned },
  };
  expect(renderToStaticMarkup(createElement(Body, { components })).replaceAll('\n', '')).toBe(
    '0-0(text)0-2(way)3-6(heading)3-3(quote)4-4(card)3-3(quote)5-6(title5-5(text)6-6(card))',
  );
});

test.each(lessons)('$slug: every block is on a screen of its passage, and no screen ends with a heading', (lesson) => {
  const screens = screensOf(lesson.tree);
  const blocks = (shownAt(lesson.tree, 'staff').children ?? [])
    .flatMap((block) => (block.name === 'Depth' ? (block.children ?? []) : block))
    .filter(({ name }) => name !== 'Section' && name !== 'DemoLink');
  expect(new Set(screens.flatMap(({ nodes }) => nodes.map(({ position }) => position)))).toEqual(
    new Set(blocks.map(({ position }) => position)),
  );
  expect(lesson.passages.map(({ anchor }) => anchor)).toEqual(
    expect.arrayContaining(screens.map(({ passage }) => passage)),
  );
  expect(screens.filter(({ nodes }) => nodes.at(-1)?.type === 'heading')).toEqual([]);
});

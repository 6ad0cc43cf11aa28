import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { learnersPage, topicPages } from './manual.ts';
import { render } from './mdx/render.ts';

test('the learners’ page is short, and leads to every other page', () => {
  const { body } = learnersPage();
  expect(body.split(/\s+/).length).toBeLessThan(500);
  expect(topicPages().filter(({ slug }) => !body.includes(`(/manual/${slug})`))).toEqual([]);
});

test('the page on answers has at most 800 words', () => {
  const { body } = topicPages().find(({ slug }) => slug === 'practice');
  expect(body.split(/\s+/).length).toBeLessThanOrEqual(800);
});

test('every page renders, and every link to a heading finds it', { tags: 'slow' }, async () => {
  const headings: string[] = [];
  const links: string[] = [];
  for (const { slug, body } of [learnersPage(), ...topicPages()]) {
    // Colouring the code would take seconds.
    const html = renderToStaticMarkup(createElement(await render(body.replace(/^```.+/gm, '```'))));
    for (const [, id] of html.matchAll(/<h\d id="(.+?)"/g)) headings.push(`${slug}#${id}`);
    for (const [, page = slug, id] of html.matchAll(/href="(?:\/manual\/(\w+))?#(.+?)"/g)) links.push(`${page}#${id}`);
  }
  expect(links).toContain('running#settings');
  expect(links.filter((link) => !headings.includes(link))).toEqual([]);
});

test('a recipe shows which file its code belongs in', () => {
  expect(topicPages().find(({ slug }) => slug === 'extending')?.body).toContain('In `prisma/schema.prisma`:');
});

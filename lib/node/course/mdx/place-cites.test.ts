// The spaces around a cite, as an author types them and as the page shows them.
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { render } from './render.ts';

const Cite = ({ of }: { of: string }) => createElement('sup', null, of);
const CiteNotes = ({ of }: { of: string }) => createElement('i', null, of);

async function html(body: string): Promise<string> {
  const Body = await render(body);
  const components = { Cite, CiteNotes, Depth: 'details' } as never;
  return renderToStaticMarkup(createElement(Body, { components })).replaceAll('\n', '');
}

test('a cite follows its sentence without a possible line break', async () => {
  expect(await html('It ends. <Cite of="a" /> Then more.')).toContain('<p>It ends.<sup>a</sup> Then more.</p>');
});

test('two cites in a row are separated by a non-breaking space', async () => {
  expect(await html('It ends. <Cite of="a" /> <Cite of="b" />')).toContain('<sup>a</sup>\u202f<sup>b</sup></p>');
});

test('cites in table cells and lists get the same spaces', async () => {
  expect(await html('- one <Cite of="a" />')).toContain('one<sup>a</sup>');
  expect(await html('| x |\n| - |\n| one <Cite of="a" /> |')).toContain('one<sup>a</sup>');
});

test('the names of the sources come before the block that cites them, each once', async () => {
  expect(await html('First.\n\nOne. <Cite of="a" /> Two. <Cite of="b" /> <Cite of="a" />')).toMatch(
    /^<p>First\.<\/p><i>a b<\/i><p>/,
  );
});

test('a source is named once, and again after a fold that may be closed', async () => {
  const both = 'Both. <Cite of="a" /> <Cite of="b" />';
  const page = await html(`One. <Cite of="a" />\n\n<Depth>\n\n${both}\n\n</Depth>\n\n${both}\n\n${both}`);
  expect(page.replaceAll(/<p>.*?<\/p>/g, '')).toBe('<i>a</i><details><i>b</i></details><i>b</i>');
});

// Searches everything that a learner can read for phrases that the product avoids.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { namesUnder } from './paths.fixture.ts';
import { habitsIn } from './wording.fixture.ts';

const files = ['app', 'components', 'content', 'lib']
  .flatMap((folder) => namesUnder(folder).map((name) => `${folder}/${name}`))
  .filter((file) => /\.(tsx?|mdx?)$|^content\/rubrics\//.test(file) && !/\.(test|fixture)\.|\/generated\//.test(file))
  // These hold patterns for the learner's own words, and show nothing.
  .filter((file) => !/^lib\/practice\/(language|reading)\//.test(file));

/** A rubric matches these against the learner's own words, and never shows them. */
const patternFields = ['words', 'also', 'unless', 'needs', 'typed', 'names', 'near'];

/**
 * Leaves out comments, ids and the names in plain code. Some names in the engine are part of the checksum of shared
 * links.
 */
function shownText(file: string): string {
  const text = readFileSync(file, 'utf8');
  if (/\.mdx?$/.test(file)) return text;
  if (file.endsWith('.yaml'))
    return JSON.stringify(parse(text), (key, value) => (patternFields.includes(key) ? undefined : value));
  const code = text.replaceAll(/\/\*[\s\S]*?\*\/|(?<!:)\/\/.*|'[a-z-]+'/g, '');
  return file.endsWith('.tsx') ? code : (code.match(/'.*'|".*"|`[^`]*`/g) ?? []).join('\n');
}

test('lessons, rubrics, demos and interface use none of the phrases to avoid', { tags: 'slow' }, () => {
  expect(files).toContain('content/lessons/001-seat-14a.mdx');
  expect(files).toContain('content/rubrics/booking.yaml');
  expect(files.flatMap((file) => habitsIn(shownText(file)).map((habit) => `${file}: ${habit}`))).toEqual([]);
});

test('a phrase is found across a line break, and not inside an id', () => {
  expect(habitsIn('It waits for\n  ever.')).toEqual(['“for ever”: forever']);
  expect(habitsIn('property="nobody-stuck" for every client')).toEqual([]);
});

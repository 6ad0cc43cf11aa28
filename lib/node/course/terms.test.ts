// A plan teaches passages in the order of the path, so a term has to be explained where the path first uses it.
import { describe, expect, test } from 'vitest';
import { path } from '#content/path.ts';
import { intro } from '#lib/plan/types.ts';
import { lessons } from './course.fixture.ts';
import { shownAt } from './mdx/folds.ts';
import { lineOf, plainText } from './mdx/mdx.ts';

/** The text of each passage, by `lesson#anchor`. */
const texts = new Map<string, string>();
for (const { slug, tree, headings } of lessons) {
  let section: string = intro;
  for (const block of shownAt(tree, 'staff').children ?? []) {
    const isFold = block.name === 'Depth';
    const heading = headings.find(({ line }) => line === lineOf(isFold ? block.children[0] : block));
    if (heading?.depth === 2) section = heading.anchor;
    const key = `${slug}#${isFold ? heading.anchor : section}`;
    texts.set(key, `${texts.get(key) ?? ''}\n${plainText(block)}`);
  }
}

const terms: readonly (readonly [name: string, use: RegExp, explanation: RegExp])[] = [
  ['store', /\b(?:the|a) store\b/i, /a store: a database/],
  ['idempotency key', /idempotency key/, /idempotency key: an id/],
  ['ZooKeeper and etcd', /ZooKeeper|etcd/, /These two lock services/],
  ['Chubby', /Chubby/, /Chubby(?: is|,) Google’s (?:internal )?lock service/],
  ['Redis script', /Redis script/, /small program that Redis runs/],
  ['heartbeat', /heartbeat/i, /A heartbeat is/],
  ['watchdog', /watchdog/i, /watchdog, a background task.*heartbeat/],
  ['partition', /partition/i, /In a partition, the network splits/],
  ['shard', /\bshard/i, /parts, called shards/],
  ['CP and AP', /\b(?:CP|AP)\b/, /CAP stands for/],
];

describe.each([1, 3, 4])('a plan with the parts up to rank %i', (highest) => {
  const taught = path
    .filter(({ rank }) => rank <= highest)
    .flatMap(({ lesson, read }) => (lesson ? [intro, ...read].map((anchor) => `${lesson}#${anchor}`) : []));

  test.each(terms)('explains %s where it first uses it', (_, use, explanation) => {
    const first = taught.find((key) => use.test(texts.get(key) ?? ''));
    if (highest === 4) expect(first).toBeDefined();
    if (first) expect(texts.get(first), first).toMatch(explanation);
  });
});

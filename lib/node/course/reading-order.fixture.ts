// Finds the passages that need a skipped one: a term that was not explained, or a listing that was not shown.
import { mainLessons, standaloneChapters } from '#content/path.ts';
import { passageKey } from '#lib/plan/types.ts';
import { lessonBySlug } from './lessons.ts';
import { attributes, lineOf, type MdxNode, plainText } from './mdx/mdx.ts';
import { screensOf } from './mdx/screens.ts';

const termsIn = (node: MdxNode): readonly string[] =>
  node.type === 'emphasis' ? [plainText(node).toLowerCase()] : (node.children ?? []).flatMap(termsIn);

/** A block as the learner reads it. `«` and `»` stand around a definition. */
function textOf(node: MdxNode): string {
  if (node.type === 'emphasis') return `«${plainText(node)}»`;
  const { q, a, question, says, why } = node.type.startsWith('mdxJsx') ? attributes(node) : {};
  const inside = (node.children ?? []).map(textOf).join(node.type === 'paragraph' ? '' : ' ');
  return [q, a, question, says, node.value, inside, why].filter(Boolean).join(' ');
}

/** The blocks of all chapters, without headings, which may announce what they are about to explain. */
export const pieces = mainLessons.flatMap((slug) => {
  const { tree, question } = lessonBySlug(slug);
  const passages = new Map(screensOf(tree).flatMap(({ nodes, passage }) => nodes.map((node) => [node, passage])));
  const blocks = [...passages]
    .filter(([{ type }]) => type !== 'heading')
    .map(([node, passage]) => ({
      slug,
      key: passageKey(slug, passage),
      where: `${slug}:${lineOf(node)}`,
      text: textOf(node),
      terms: termsIn(node),
      names: plainText(node).match(/(?<=`)\w+(?=`)/g) ?? [],
      functions: node.type === 'code' ? (node.value.match(/(?<=function )\w+/g) ?? []) : [],
    }));
  const top = {
    slug,
    key: passageKey(slug, 'intro'),
    where: `${slug}, question`,
    text: question,
    terms: [],
    names: [],
    functions: [],
  };
  // The question of a standalone chapter names its subject, as a heading does.
  return standaloneChapters.includes(slug) ? blocks : [top, ...blocks];
});

export const bookOf = (keys) => keys.flatMap((key) => pieces.filter((piece) => piece.key === key));

/** Terms that are everyday words too, or that have other forms. Any other term is found with or without an s. */
const uses: Readonly<Record<string, RegExp>> = {
  hold: /\b(?:a|the|her|his|its) «?hold\b|\b(?:expired|seat) holds?\b/i,
  atomic: /\batomic/i,
  deadlock: /\bdeadlocks?\b(?! freedom)/i,
  authorise: /\bauthoris/i,
  idempotent: /\bidempotent/i,
  acknowledge: /\backnowledg/i,
  reconciliation: /\breconcil/i,
  pause: /\bpaus(?!e the job)/i,
  'fencing token': /\bfencing\b/i,
  compensation: /\bcompensat/i,
  shard: /\bshard/i,
  terms: /\bterms?\b/i,
};

/** What the first paragraph that names a product has to say about it. */
const products: Readonly<Record<string, RegExp>> = {
  ZooKeeper: /consensus|coordination|lock services/i,
  etcd: /consensus|coordination|lock services/i,
  Raft: /consensus/i,
  Paxos: /consensus|solves the same problem/i,
  Chubby: /lock services .*Google’s Chubby|Google’s lock service/,
  Redlock: /«Redlock»/,
  Redisson: /library|client/,
  Spanner: /database/,
  SQS: /queue|message/,
};

export const patternOf = (term: string): RegExp => uses[term] ?? new RegExp(`\\b${term.replace(/s$/, '')}s?\\b`, 'i');
export const terms = [...new Set(pieces.flatMap((piece) => piece.terms))];

function skippedListingsIn(book) {
  const skipped = pieces.filter((piece) => !book.includes(piece));
  return skipped.flatMap(({ slug, functions }) =>
    functions.flatMap((name) =>
      book
        .filter((piece) => piece.slug === slug && piece.names.includes(name))
        .map(({ where }) => `${name} in ${where}`),
    ),
  );
}

const undefinedTermsIn = (book) =>
  terms.flatMap((term) => {
    const first = book.find(({ text }) => patternOf(term).test(text));
    if (!first) return [];
    const defined = first.text.toLowerCase().indexOf(`«${term}»`);
    return defined >= 0 && !patternOf(term).test(first.text.slice(0, defined)) ? [] : `${term} in ${first.where}`;
  });

const unknownProductsIn = (book) =>
  Object.entries(products).flatMap(([name, introduction]) => {
    const first = book.find(({ text }) => new RegExp(`\\b${name}\\b`).test(text));
    return !first || introduction.test(first.text) ? [] : `${name} in ${first.where}`;
  });

/** The functions, terms and products that these blocks name before they have shown or explained them. */
export const namedTooEarlyIn = (book) => [
  ...skippedListingsIn(book),
  ...undefinedTermsIn(book),
  ...unknownProductsIn(book),
];

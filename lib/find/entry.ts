// One search result: its address, its title and the words that find it.

/** The most useful kinds come first; among equal matches they rank higher. */
export const kinds = [
  'lesson',
  'page',
  'heading',
  'demo',
  'puzzle',
  'card',
  'question',
  'history',
  'drill',
  'source',
] as const;
export type FindKind = (typeof kinds)[number];

export type FindEntry = {
  /** Its kind and the name in its address, which is searched too. */
  readonly id: string;
  readonly kind: FindKind;
  readonly title: string;
  /** More searched words. For a heading this is the title of its lesson, which is shown. */
  readonly text: string;
  /** The words of its paragraphs, each once, in alphabetical order. They count least. */
  readonly words?: string;
  /** For a heading: the names of the ideas that its section teaches. */
  readonly ideas?: string;
  /** For a page: what people call it. A query that is one of these finds it first. */
  readonly names?: readonly string[];
  /** For a lesson or heading that ranks above the reference. */
  readonly tier?: 'chapter' | 'standalone';
  readonly href: string;
};

export const pageOf = ({ href }: FindEntry): string => href.split('#')[0]!;

const labels: { readonly [kind in FindKind]?: string } = { history: 'check a run', drill: 'calculate' };

/** What the list of results calls it. */
export const labelOf = ({ kind, tier }: FindEntry): string =>
  kind === 'lesson' ? (tier ? 'chapter' : 'reference') : (labels[kind] ?? kind);

// The props of a review as one short text. On its way into the page the server encodes, decodes, escapes and compresses each byte, which
// costs more than choosing the cards. So rows name their fields once, and a link that many cards share is sent once.
import type { Backing } from '#components/cards/backing.ts';
import type { SessionProps } from '#components/review/session-props.ts';

type Link = Backing['sources'][number];
type Queued = SessionProps['cards'][number];

/** A row is the number of its list of fields, then its values. */
type Table = { readonly shapes: readonly string[]; readonly rows: readonly ([number, ...unknown[]] | null)[] };

/** The place of a key among those seen so far. */
function placeOf(key: string, places: Map<string, number>): number {
  if (!places.has(key)) places.set(key, places.size);
  return places.get(key)!;
}

function tableOf(items: readonly (object | null)[]): Table {
  const shapes = new Map<string, number>();
  const rows = items.map((item): Table['rows'][number] => {
    if (!item) return null;
    const values = Object.values(item);
    const fields = Object.keys(item).filter((_, at) => values[at] !== undefined);
    return [placeOf(fields.join(), shapes), ...values.filter((value) => value !== undefined)];
  });
  return { shapes: [...shapes.keys()], rows };
}

function itemsOf<T>({ shapes, rows }: Table): readonly T[] {
  const fields = shapes.map((shape) => shape.split(','));
  return rows.map((row) => {
    if (!row) return null;
    const item: Record<string, unknown> = {};
    for (let at = 1; at < row.length; at += 1) item[fields[row[0]]![at - 1]!] = row[at];
    return item;
  }) as T[];
}

type Packed = Omit<SessionProps, 'cards' | 'backings'> & {
  readonly tables: readonly [cards: Table, memories: Table, others: Table];
  /** An address, a space, and its words. */
  readonly links: readonly string[];
  /** For each card: its sources, its confusable cards and its run, as places in `links`. */
  readonly backings: readonly (readonly (readonly number[])[])[];
};

/** Node converts a text without other characters several times faster. */
const asAscii = (json: string): string =>
  json.replace(/[^ -~]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);

export function pack({ cards, backings, ...rest }: SessionProps): string {
  const links = new Map<string, number>();
  const placeOfLink = ({ href, words }: Link): number => placeOf(`${href} ${words}`, links);
  const packed: Packed = {
    ...rest,
    tables: [
      tableOf(cards.map(({ card }) => card)),
      tableOf(cards.map(({ memory }) => memory)),
      tableOf(cards.map(({ card: _card, memory: _memory, ...others }) => others)),
    ],
    backings: cards.map(({ card }) => {
      const { sources = [], confused = [], run } = backings[card.id] ?? {};
      return [sources, confused, run ? [run] : []].map((list) => list.map(placeOfLink));
    }),
    links: [...links.keys()],
  };
  return asAscii(JSON.stringify(packed));
}

function linkOf(text: string): Link {
  const space = text.indexOf(' ');
  return { href: text.slice(0, space), words: text.slice(space + 1) };
}

export function unpack(json: string): SessionProps {
  const { tables, links, backings, ...rest } = JSON.parse(json) as Packed;
  const [cards, memories] = [itemsOf<Queued['card']>(tables[0]), itemsOf<Queued['memory']>(tables[1])];
  const backingAt = (at: number): Backing => {
    const [sources = [], confused = [], [run] = []] = backings[at]!.map((list) =>
      list.map((place) => linkOf(links[place]!)),
    );
    return run ? { sources, confused, run } : { sources, confused };
  };
  return {
    ...rest,
    cards: itemsOf<Omit<Queued, 'card' | 'memory'>>(tables[2]).map((others, at) => ({
      card: cards[at]!,
      memory: memories[at] ?? null,
      ...others,
    })),
    backings: Object.fromEntries(cards.map(({ id }, at) => [id, backingAt(at)])),
  };
}

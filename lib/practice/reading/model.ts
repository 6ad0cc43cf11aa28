// What was learnt from the labelled answers, and its file. `npm run train` writes it; nothing is learnt in a request.
import { probability, tanh } from './arithmetic.ts';
import type { Lookup, OutputBlock, WeightTable } from './table.ts';

/** Weighs signals: one hidden layer. Each row of `hidden`, and `output`, ends with its bias. */
export type Network = { readonly hidden: readonly (readonly number[])[]; readonly output: readonly number[] };

export const lookupNames = ['asserted', 'topic', 'whole', 'phrasings'] as const;
export type Lookups = Readonly<Record<(typeof lookupNames)[number], Lookup>>;

/** What the words of a text are looked up in. */
export type Lexicon = {
  readonly lookups: Lookups;
  /** By question and id: the share of denied words in its phrasings. “No lock” is said with a denial. */
  readonly usualDenial: Readonly<Record<string, Readonly<Record<string, number>>>>;
};

/** `mistakeAlone` sees one passage without the rest of the answer. */
export type Networks = Readonly<Record<'point' | 'mistake' | 'mistakeAlone' | 'reply' | 'score', Network>>;

export type GraderModel = Lexicon & {
  readonly networks: Networks;
  /** A hash of everything that it was learnt from. */
  readonly checksum: string;
};

/** The model of a further question: its own lexicon, on top of the shared weights and the networks. */
export function withFurther(base: GraderModel, { lookups, usualDenial }: Lexicon): GraderModel {
  const stacked = lookupNames.map((name) => [name, { ...lookups[name], base: base.lookups[name] }]);
  return { ...base, lookups: Object.fromEntries(stacked), usualDenial };
}

const sumOf = (weights: readonly number[], values: readonly number[]): number =>
  values.reduce((sum, value, at) => sum + value * weights[at]!, weights.at(-1)!);

export function confidenceOf({ hidden, output }: Network, signals: readonly number[]): number {
  return probability(
    sumOf(
      output,
      hidden.map((row) => tanh(sumOf(row, signals))),
    ),
  );
}

/** Each name with how often it stands in a row. */
type PackedBlock = { readonly first: number; readonly runs: readonly (readonly [string, number])[] };

const mapValues = <From, To>(record: Readonly<Record<string, From>>, change: (value: From) => To): Record<string, To> =>
  Object.fromEntries(Object.entries(record).map(([name, value]) => [name, change(value)]));

const packBlock = ({ first, names }: OutputBlock): PackedBlock => ({
  first,
  runs: [...new Set(names)].map((name) => [name, names.lastIndexOf(name) - names.indexOf(name) + 1]),
});

const unpackBlock = ({ first, runs }: PackedBlock): OutputBlock => ({
  first,
  names: runs.flatMap(([name, count]) => new Array<string>(count).fill(name)),
});

type Header = Omit<Lexicon, 'lookups'> & {
  /** The file's name for `checksum`. */
  readonly seal?: string;
  readonly lookups: Record<string, { blocks: Record<string, PackedBlock>; keys: number; cells: number }>;
};

const padded = (length: number): number => Math.ceil(length / 4) * 4;

/** The length of a JSON header, the header, and then the arrays of each table, little-endian. */
export function packModel({ checksum, ...model }: Lexicon & { readonly checksum?: string }): Uint8Array {
  const lookups = lookupNames.map((name) => [name, model.lookups[name]] as const);
  const sizes = lookups.map(([name, { blocks, table }]) => {
    return [name, { blocks: mapValues(blocks, packBlock), keys: table.keys.length, cells: table.outputs.length }];
  });
  const header = new TextEncoder().encode(
    JSON.stringify({ ...model, lookups: Object.fromEntries(sizes), seal: checksum }),
  );
  const tables = lookups.flatMap(([, { table }]) => [table.keys, table.starts, table.outputs, table.weights]);
  const parts = [Uint32Array.of(header.length), header, ...tables];
  const file = new Uint8Array(parts.reduce((sum, part) => sum + padded(part.byteLength), 0));
  let at = 0;
  for (const { buffer, byteOffset, byteLength } of parts) {
    file.set(new Uint8Array(buffer, byteOffset, byteLength), at);
    at += padded(byteLength);
  }
  return file;
}

export function unpackModel<Model extends Lexicon = GraderModel>(file: ArrayBuffer): Model {
  let at = 0;
  const next = <T extends ArrayBufferView>(
    Kind: new (file: ArrayBuffer, at: number, length: number) => T,
    length: number,
  ): T => {
    const part = new Kind(file, at, length);
    at += padded(part.byteLength);
    return part;
  };
  const { seal, ...header } = JSON.parse(
    new TextDecoder().decode(next(Uint8Array, next(Uint32Array, 1)[0]!)),
  ) as Header;
  const lookups = lookupNames.map((name) => {
    const { blocks, keys, cells } = header.lookups[name]!;
    const table: WeightTable = {
      keys: next(Int32Array, keys),
      starts: next(Uint32Array, keys + 1),
      outputs: next(Uint16Array, cells),
      weights: next(Int8Array, cells),
    };
    return [name, { blocks: mapValues(blocks, unpackBlock), table }];
  });
  const model = { ...header, lookups: Object.fromEntries(lookups), checksum: seal };
  return model as Lexicon as Model;
}

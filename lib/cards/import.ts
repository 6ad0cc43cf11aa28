// What the import page, the server and the reader of files agree on: limits, choices and the report.
import type { TitledTable } from '../table-titles.ts';
import type { CardSides } from './gaps.ts';

export const megabyte = 1024 * 1024;

export const maxMegabytes = {
  file: 100,
  data: 300,
  text: 10,
  collection: 128,
  mediaFile: 5,
  allMedia: 100,
  memory: 300,
} as const;
export const maxReviews = 500_000;

export const fileTooLarge = `This file is larger than ${maxMegabytes.file} MB. Export one deck, or leave out the media.`;
export const noFileThatLarge = `This file is too large: a deck can have ${maxMegabytes.file} MB, and a data file ${maxMegabytes.data} MB.`;

/** A data file has its media as text, and is not compressed. So it has a limit of its own, told by its first bytes. */
export function sizeLimitOf(start: Uint8Array): { readonly bytes: number; readonly message: string } {
  const isJson = /^[\s\0\xbb-\xff]*\{/.test(String.fromCharCode(...start.subarray(0, 16)));
  const message = isJson ? `This data file is larger than ${maxMegabytes.data} MB.` : fileTooLarge;
  return { bytes: maxMegabytes[isJson ? 'data' : 'file'] * megabyte, message };
}

export const separators = {
  tab: '\t',
  semicolon: ';',
  comma: ',',
  pipe: '|',
  colon: ':',
  space: ' ',
  'two colons': '::',
  dash: ' - ',
  /** A note is read by its blocks. */
  notes: '\n',
} as const;
export const maxSeparator = 20;

/** A separator is given by its name, or else as it stands in the file. */
export const delimiterOf = (separator: string): string =>
  Object.entries(separators).find(([name]) => name === separator)?.[1] ?? separator;

export const encodings = {
  'utf-8': 'UTF-8',
  'utf-16le': 'UTF-16',
  'utf-16be': 'UTF-16, big-endian',
  'windows-1252': 'Western (Windows)',
  macintosh: 'Western (Mac)',
  'windows-1250': 'Central European (Windows)',
  'iso-8859-2': 'Central European (ISO)',
  'windows-1251': 'Cyrillic (Windows)',
  'koi8-r': 'Cyrillic (KOI8-R)',
  'windows-1253': 'Greek',
  'windows-1254': 'Turkish',
  'windows-1255': 'Hebrew',
  'windows-1256': 'Arabic',
  'windows-1257': 'Baltic',
  shift_jis: 'Japanese (Shift-JIS)',
  'euc-jp': 'Japanese (EUC)',
  gb18030: 'Chinese (GB)',
  big5: 'Chinese (Big5)',
  'euc-kr': 'Korean',
} as const;
export type Encoding = keyof typeof encodings;

export const firstRows = { card: 'A card', names: 'Column names' } as const;

export const columnRoles = {
  question: 'Question',
  answer: 'Answer',
  tags: 'Tags',
  skip: 'Leave out',
  deck: 'Deck',
  notetype: 'Note type',
  guid: 'Anki’s id',
} as const;
export type ColumnRole = keyof typeof columnRoles;

/** The learner can choose the roles of this many columns. */
export const maxChosenColumns = 40;

/** How a text file is read. */
export type TextFormat = {
  readonly encoding: Encoding;
  readonly separator: string;
  readonly firstRow: keyof typeof firstRows;
  readonly columns: readonly ColumnRole[];
};

export type FoundFormat = TextFormat & {
  /** The name and the first value of each column. */
  readonly examples: readonly { readonly name: string; readonly value: string }[];
  readonly separatorLooksWrong: boolean;
};

/** Whatever the learner does not choose is detected. */
export type ImportChoices = Partial<TextFormat> & {
  /** Of the file. */
  readonly name?: string;
  /** For a card that the learner has already, with another text. */
  readonly sameQuestion?: 'replace' | 'keep';
};

export const shortened = (text: string, length = 60): string =>
  text.length > length ? `${text.slice(0, length)}…` : text;

/** Things of one kind that were not imported, with the names of the first few. */
export type LeftOut = { readonly why: string; count: number; readonly names: string[] };

/** Whole cards are `skipped`, and parts of them `omitted`. */
export type Losses = { readonly skipped: LeftOut[]; readonly omitted: LeftOut[] };

export function leaveOut(list: LeftOut[], why: string, name: string, maxNames = 3): void {
  const entry = list.find((other) => other.why === why) ?? { why, count: 0, names: [] };
  if (entry.count === 0) list.push(entry);
  entry.count += 1;
  const short = shortened(name);
  if (short && entry.names.length < maxNames && !entry.names.includes(short)) entry.names.push(short);
}

/** The learner may want to look up each text that is replaced or left out, so a report names more of these. */
export const maxNamedTexts = 100;

export const leaveOutText = (list: LeftOut[], why: string, name: string): void =>
  leaveOut(list, why, name, maxNamedTexts);

export const overLimit = (max: number, things: string): string =>
  `Over your limit of ${max.toLocaleString('en')} ${things}`;

/** Texts of the file that differ from one that the learner has, with the first of them. */
export type Differences = {
  count: number;
  readonly samples: { readonly question: string; readonly here: string; readonly inFile: string }[];
  /** Whether `sameQuestion` decides about any of them. */
  hasChoice: boolean;
};

export type ImportReport = {
  readonly kind: 'report';
  added: number;
  updated: number;
  unchanged: number;
  /** Reviews and media files that the learner did not have before. */
  reviews: number;
  media: number;
  /** Whole cards. */
  readonly skipped: LeftOut[];
  /** Parts of cards, such as a picture. */
  readonly omitted: LeftOut[];
  readonly samples: CardSides[];
  readonly replaced: Differences;
  /** One of the two texts becomes a second card. */
  readonly keptBoth: Differences;
  /** The tag that finds the cards of this file in the deck. */
  tag: string | null;
  /** Null for a package. */
  readonly format: FoundFormat | null;
  /** How many rows besides cards are new or changed; only for a data file. */
  readonly progress?: Readonly<Partial<Record<TitledTable, number>>>;
};

export const emptyReport = (): ImportReport => ({
  kind: 'report',
  added: 0,
  updated: 0,
  unchanged: 0,
  reviews: 0,
  media: 0,
  skipped: [],
  omitted: [],
  samples: [],
  replaced: { count: 0, samples: [], hasChoice: false },
  keptBoth: { count: 0, samples: [], hasChoice: false },
  tag: null,
  format: null,
});

export type Refused = {
  readonly kind: 'refused';
  readonly message: string;
  readonly isTooLarge?: true;
  /** Of a text in which no cards were found. Another encoding or separator may find some. */
  readonly format?: FoundFormat;
};
export type ImportResult = ImportReport | Refused;

export const refused = (message: string): Refused => ({ kind: 'refused', message });

export const noKnownForm =
  'No cards were found in this text. Write “Q:” before each question and “A:” before its answer.';
export const exampleNote = 'Q: What is a lease?\nA: A lock that ends, unless it is renewed.';

export const mediaAddress = '/api/media/';

/** Matches the names of stored pictures and sounds in a Markdown text. */
export const mediaNames = /(?<=\/api\/media\/)[\w-]+\.\w+/g;

export const mediaIn = ({ front, back }: Record<'front' | 'back', string>): string[] =>
  `${front} ${back}`.match(mediaNames) ?? [];

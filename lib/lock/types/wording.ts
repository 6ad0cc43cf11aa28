// How a run's times, tokens and names are put into words. Every text of the engine is made with one of these.
import type { Ms } from './time.ts';
import type { Fence } from './value.ts';

export type Wording = {
  /** A moment or a length: '30 s'. */
  readonly time: (ms: Ms) => string;
  /** How many real milliseconds one of the engine's stands for. */
  readonly scale: 1 | 1000;
  readonly token: (fence: Fence) => number;
  readonly tokenName: string;
  /** Of a client, a server or a key. */
  readonly name: (id: string) => string;
  /** What keeps the lock for its holder. A plain 'lock' lasts until it is released. Null without a lock. */
  readonly hold: 'lease' | 'session' | 'transaction' | 'visibility timeout' | 'lock' | null;
  /** The store counts writes, which means nothing in a scene about a seat or money. */
  readonly showsCounter: boolean;
  /** Clients always send their token. Shown on a read that ignores it, it would look like a seal. */
  readonly showsReadToken: boolean;
  /** The text is part of a move's label, which links and saved results contain. */
  readonly isLabel: boolean;
};

/** A text. It is a function if it contains a time, a token or the store's counter. */
export type Phrase = string | ((wording: Wording) => string);

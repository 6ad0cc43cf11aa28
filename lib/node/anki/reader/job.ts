// The server and the reading process share a temporary folder, so neither has to hold a whole deck in memory.
import path from 'node:path';
import type { Choices, FoundFormat, Refused } from '#lib/cards/import.ts';
import type { Losses } from '../read/file-note.ts';

export type Job = { readonly folder: string; readonly chosen: Choices; readonly now: number };

/** Each batch is a JSON file of notes, few enough to be stored in one short transaction. */
export type Read = Losses & { readonly kind: 'read'; readonly batches: number; readonly format: FoundFormat | null };
export type ReadResult = Read | Refused;

export const pathIn = ({ folder }: Job, name: 'upload' | 'collection' | 'media' | `batch-${number}`): string =>
  path.join(/* turbopackIgnore: true */ folder, name);

// Keeps the reader's place in a lesson, so that an evening that was interrupted continues there.
import { readLocal, writeLocal } from './local-store.ts';

const key = 'fencepost-reading-place';

/** A passage, and how many screens after its start. A place that an older release kept has no `offset`. */
type ReadingPlace = { readonly heading: string | null; readonly offset?: number };

export const keepPlace = (page: string, place: ReadingPlace): void => writeLocal(key, { page, ...place });

/** For the server, which parses it. */
export const storedPlace = (): unknown => readLocal(key);

import { newCollection, type Tables } from './tables.ts';

export function collectionFile(tables: Tables): Uint8Array {
  const file = newCollection();
  file.add(tables);
  return file.finish();
}

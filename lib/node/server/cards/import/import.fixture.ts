import type { ImportResult } from '#lib/cards/import.ts';
import { importUpload, type Upload } from '../../merge/upload.ts';

export function importFile(userId: string, bytes: Uint8Array, options: Partial<Upload> = {}): Promise<ImportResult> {
  return importUpload({
    body: [bytes],
    userId: async () => userId,
    write: true,
    chosen: {},
    now: Date.now(),
    ...options,
  });
}

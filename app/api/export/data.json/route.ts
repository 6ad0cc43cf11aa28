import { dataFile } from '#lib/node/server/export/data.ts';
import { download } from '#lib/node/server/export/download.ts';

export const dynamic = 'force-dynamic';

export function GET(): Promise<Response> {
  return download('json', (userId) => dataFile(userId, Date.now()));
}

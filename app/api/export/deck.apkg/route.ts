import { deckPackage } from '#lib/node/server/export/deck.ts';
import { download } from '#lib/node/server/export/download.ts';

export const dynamic = 'force-dynamic';

export function GET(): Promise<Response> {
  return download('apkg', deckPackage);
}

// Hands the front to the command that serves the site.
import 'server-only';
import type { OfferedSite } from '#lib/node/offered-site.ts';
import { closeDatabase } from '#lib/node/store/database.ts';
import type { DirectRoutes } from './direct.ts';
import { front } from './front.ts';
import { keepHouse } from './housekeeping.ts';

export function offerSite(routes: DirectRoutes): void {
  const site: OfferedSite = {
    front: (next) => front(next, routes),
    close: closeDatabase,
  };
  Object.assign(globalThis, { fencepostSite: site });
  keepHouse();
}

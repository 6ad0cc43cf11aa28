// Hands the front and the warm-up to the command that serves the site.
import 'server-only';
import type { OfferedSite } from '#lib/node/offered-site.ts';
import type { DirectRoutes } from './direct.ts';
import { front } from './front.ts';
import { keepHouse } from './housekeeping.ts';
import { rehearse } from './rehearsal.ts';

export function offerSite(routes: DirectRoutes): void {
  const site: OfferedSite = {
    front: (next) => front(next, routes),
    // An error is ignored here, because the request that needs the failed part reports it.
    warmUp: (url) => rehearse(url).catch(() => {}),
  };
  Object.assign(globalThis, { fencepostSite: site });
  keepHouse();
}

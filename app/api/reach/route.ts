// GET /api/reach: the addresses at which other devices open the site, for a page that is open at localhost.
import { jsonRoute } from '#lib/node/server/http/json-route.ts';
import { phoneReachOf, thisMachine } from '#lib/node/settings/addresses.ts';
import { env } from '#lib/node/settings/schema.ts';

export const GET = jsonRoute(async () => phoneReachOf(env(), thisMachine()));

// The entries that the palette searches, as a file made in the build.
import { allEntries } from '#lib/node/course/find/entries.ts';

export const dynamic = 'force-static';

export function GET(): Response {
  return Response.json(allEntries());
}

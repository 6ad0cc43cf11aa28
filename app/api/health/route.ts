import { allLessons } from '#lib/node/course/lessons.ts';
import { health } from '#lib/node/server/health/health.ts';

export const dynamic = 'force-dynamic';

/** For monitoring: does the server run, can it save, and is the course loaded? */
export async function GET(): Promise<Response> {
  const version = process.env.FENCEPOST_VERSION ?? 'unknown';
  const headers = { 'Cache-Control': 'no-store' };
  const database = await health();
  if (database !== 'answers') return Response.json({ ok: false, version, database }, { status: 503, headers });
  return Response.json({ ok: true, version, database, lessons: allLessons().length }, { headers });
}

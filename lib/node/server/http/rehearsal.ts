// Avoids a slow first save for a visitor: the course is read at its first use, and so are Next's pages and each kind of query. So the
// server plays a guest's first minute before it opens its port, and deletes that guest.
import 'server-only';
import { dayAt } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { database } from '../db.ts';
import { tonightOf } from '../plan/tonight.ts';
import { cookieOfSession } from '../session/session.ts';

/** A fixed name, so that the next start cleans up after a server that was killed in between. */
const id = 'rehearsal';
/** A locked database must not delay the start. */
const patienceMs = 1_000;

async function visit(url: string): Promise<void> {
  const { name, value } = await cookieOfSession({ userId: id, version: 0 });
  const ask = async (path: string, body?: object): Promise<unknown> => {
    const request = {
      headers: { cookie: `${name}=${value}` },
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    };
    return (await fetch(`${url}${path}`, request)).arrayBuffer();
  };
  const [card] = allCards();
  const operations = [
    { kind: 'grade', grade: 3, cardId: card?.id, seenVersion: 0 },
    { kind: 'read', input: { slug: card?.lesson } },
  ].map((operation) => ({ ...operation, reviewId: crypto.randomUUID() }));
  await ask('/api/reviews', { viewerId: id, operations });
  await ask('/api/notes', { viewerId: id, about: `lesson:${card?.lesson}`, text: id, seen: [''] });
  for (const path of ['/', `/lessons/${card?.lesson}`, '/api/me', '/api/study']) await ask(path);
  const now = Date.now();
  await tonightOf(id, now, dayAt(now, 'UTC'), []);
}

export async function rehearse(url: string): Promise<void> {
  const { write } = (await database()).direct;
  const remove = (): Promise<number> => write(({ run }) => run('DELETE FROM User WHERE id = :id', { id }), patienceMs);
  await remove();
  await (await database()).user.create({ data: { id }, select: { id: true } });
  await visit(url).finally(remove);
}

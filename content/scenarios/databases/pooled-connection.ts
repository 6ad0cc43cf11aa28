// A session-level advisory lock belongs to the connection, and PostgreSQL grants it again to the connection that has
// it. No fault is needed.
import { code, FOREVER, type Scenario } from '#lib/lock/index.ts';
import { plain, standard } from '../programs/standard.ts';

export const pooledConnection: Scenario = standard(
  {
    ...plain,
    lock: 'sql',
    recheck: false,
    options: { rowLock: 'advisory-session', session: 'shared', data: 'outside', idleTimeout: FOREVER },
  },
  {
    id: 'pooled-connection',
    title: 'Two threads on one pooled connection',
    lesson: 'sql-locks',
    point:
      'Both threads ask through the same connection, so PostgreSQL grants the lock to both, and one update is lost.',
    words: { client: 'thread', lock: 'lock of the shared connection' },
    says: {
      acquire: 'await pool.query("SELECT pg_advisory_lock(hashtext(\'lock\'))");',
      read: code`const ${'n'} = await store.read();`,
      write: 'await store.write(next);',
      release: 'await pool.query("SELECT pg_advisory_unlock(hashtext(\'lock\'))");',
    },
    groups: { 'one process': ['A', 'B'] },
    expect: { 'no-lost-update': 'violated', 'one-believer': 'violated' },
    states: 82,
    script: [
      'A: acquire',
      'B: acquire',
      "deliver A→postgres: SELECT pg_advisory_lock(hashtext('lock'))",
      "deliver B→postgres: SELECT pg_advisory_lock(hashtext('lock'))",
      'deliver postgres→A: locked',
      'deliver postgres→B: locked',
      'A: read',
      'B: read',
      'deliver B→store: read',
      'deliver A→store: read',
      'deliver store→B: value 0',
      'deliver store→A: value 0',
      'B: work',
      'A: work',
      'B: write',
      'A: write',
      'deliver B→store: write 1',
      'deliver A→store: write 1',
    ],
  },
);

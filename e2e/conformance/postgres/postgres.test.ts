// Compares the simulated PostgreSQL with a real one. Both run the same scripts on three connections, and must agree on
// every answer, on who waits, and on who is next. First come the claims that lessons rely on, then random scripts. Left
// out: deadlocks (a script ends before one; see postgres-sessions.test.ts), and races whose winner PostgreSQL does not
// define (`races` in postgres-simulated.ts).

import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { needs } from '../../support/programs.ts';
import { connectPostgres, type PostgresServer, startPostgres } from '../servers/postgres.ts';
import { type Monitor, openConnection, openMonitor, type RealConnection } from './postgres-real.ts';
import {
  type Act,
  afresh,
  CONNECTIONS,
  type Statement,
  type Step,
  say,
  scripts,
  sqlOf,
  tables,
} from './postgres-script.ts';
import { simulatedPostgres } from './postgres-simulated.ts';
import { inWords } from './postgres-words.ts';

const patienceMs = 3_000;

describe('the simulated PostgreSQL and the real one', needs('postgres'), () => {
  let server: PostgresServer;
  let monitor: Monitor;
  const terminals: (RealConnection | undefined)[] = Array.from({ length: CONNECTIONS });
  beforeAll(async () => {
    server = await startPostgres();
    monitor = await openMonitor(server.port);
    await monitor.query(tables);
  });
  afterAll(async () => {
    await monitor?.end();
    await server?.stop();
  });

  /** Opens a new connection if this client has lost its last one. */
  async function connectionAt(who: number): Promise<RealConnection> {
    terminals[who] ??= await openConnection(server.port, monitor);
    return terminals[who];
  }

  /** Keeps usable connections from script to script, since opening one takes longer than a whole script. */
  async function startAfresh(): Promise<void> {
    const ready = await Promise.all(terminals.map((one) => one?.makeReady()));
    for (let who = 0; who < CONNECTIONS; who += 1) if (!ready[who]) terminals[who] = undefined;
    // Also end sessions of clients that disappeared while they waited.
    const others = `FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> ALL($1)`;
    const fit = [[monitor, ...terminals].flatMap((one) => (one ? [one.pid] : []))];
    while ((await monitor.query(`SELECT pg_terminate_backend(pid) ${others}`, fit)).rowCount !== 0);
    await monitor.query(afresh);
  }

  /** Counts what has happened in the scripts. If no connection ever waited, the comparison would prove nothing. */
  const seen = new Map<string, number>();
  const count = (what: string) => seen.set(what, (seen.get(what) ?? 0) + 1);

  /** Runs a script on both, and returns the news after each step, such as '1 waits' or '0 COMMIT'. */
  async function play(steps: readonly Step[]): Promise<readonly (readonly string[])[]> {
    await startAfresh();
    const simulated = simulatedPostgres();
    /** A client that has lost its connection continues under a new name. */
    const lives = Array.from({ length: CONNECTIONS }, () => 0);
    const nameOf = (who: number) => `${who}${"'".repeat(lives[who]!)}`;
    const real = new Map<string, RealConnection>();
    const asked = new Set<string>();
    const gone: string[] = [];

    /**
     * Waits until the real server has reached the state of the simulated one. Fails if it reaches another state, or
     * takes too long.
     */
    async function compare(after: string): Promise<readonly string[]> {
      const end = performance.now() + patienceMs;
      const news: string[] = [];
      for (const name of asked) {
        const connection = real.get(name)!;
        const expected = simulated.waits(name) ? 'waits' : simulated.answerOf(name);
        let state = await connection.state();
        while (state === null || (state === 'waits' && expected !== 'waits' && performance.now() < end)) {
          state = await connection.state();
        }
        expect(state, `${after}: ${name}`).toEqual(expected);
        news.push(`${name} ${inWords(state)}`);
        if (typeof state === 'string') continue;
        connection.settle();
        asked.delete(name);
        count(state.code ?? 'answered');
      }
      for (const name of gone) {
        const connection = real.get(name)!;
        const settled = () => (simulated.waits(name) ? connection.isBlocked() : connection.isGone());
        while (!(await settled())) {
          if (performance.now() > end) throw new Error(`${after}: what ${name} left behind differs`);
        }
      }
      return news.sort();
    }

    const transcript: (readonly string[])[] = [];
    for (const [index, step] of steps.entries()) {
      const name = nameOf(step.who);
      const waited = simulated.waits(name);
      // A client that waits for an answer sends nothing more. Its connection can only be cut.
      if (step.act === 'say' && waited) continue;
      const races = simulated.races().map((item) => [item, simulated.holderOf(item)] as const);
      if (step.act === 'say') simulated.say(name, step.statements);
      else simulated[step.act](name);
      const isRace = races.some(([item, holder]) => simulated.holderOf(item) !== holder);
      if (isRace || simulated.isDeadlocked()) {
        count(isRace ? 'ended before a race' : 'ended before a deadlock');
        break;
      }
      const connection = await connectionAt(step.who);
      real.set(name, connection);
      if (step.act === 'say') {
        connection.say(step.statements);
        asked.add(name);
        if (simulated.waits(name)) count('waits');
      } else {
        await connection[step.act]();
        count(waited ? `${step.act} while waiting` : step.act);
        asked.delete(name);
        gone.push(name);
        lives[step.who]! += 1;
        terminals[step.who] = undefined;
      }
      transcript.push(await compare(`step ${index} ${JSON.stringify(step)}`));
    }
    return transcript;
  }

  /** Each line is a client, what it does, and the news after that. */
  async function expectBoth(...lines: readonly (readonly [who: number, act: Act, ...news: string[]])[]) {
    const news = await play(lines.map(([who, act]) => ({ who, ...act })));
    expect(news).toEqual(lines.map(([, , ...expected]) => expected));
  }

  const begin = say({ run: 'begin' });
  const commit = say({ run: 'commit' });
  const rollback = say({ run: 'rollback' });
  const select = say({ run: 'select', row: 'a' });
  const forUpdate = (whenLocked: 'wait' | 'nowait' | 'skip-locked') =>
    say({ run: 'select for update', row: 'a', as: 'a', whenLocked });
  const set = (to: number): Statement => ({ run: 'update', row: 'a', to, where: null, by: null });
  const setIf = (version: number, to: number): Statement => {
    return { run: 'update', row: 'a', to, where: { column: 'version', is: version }, by: null };
  };
  const insert: Statement = { run: 'insert', key: 'k', value: 'x', counts: false };
  const lock = (scope: 'session' | 'transaction', waits = true) => say({ run: 'lock', key: '1', scope, waits });
  const unlock = say({ run: 'unlock', key: '1' });

  test('FOR UPDATE waits, and the waiters get the row in the order in which they came', () =>
    expectBoth(
      [0, begin, '0 BEGIN'],
      [0, forUpdate('wait'), '0 n=0'],
      [1, begin, '1 BEGIN'],
      [1, forUpdate('wait'), '1 waits'],
      [2, forUpdate('wait'), '1 waits', '2 waits'],
      [0, commit, '0 COMMIT', '1 n=0', '2 waits'],
      [1, rollback, '1 ROLLBACK', '2 n=0'],
    ));

  test('NOWAIT fails with 55P03, SKIP LOCKED leaves the row out, and a plain SELECT ignores the lock', () =>
    expectBoth(
      [0, begin, '0 BEGIN'],
      [0, forUpdate('nowait'), '0 n=0'],
      [1, forUpdate('nowait'), '1 55P03'],
      [1, forUpdate('skip-locked'), '1 0 rows'],
      [1, select, '1 n=0'],
      [0, say(set(7)), '0 7'],
      [1, select, '1 n=0'],
      [0, commit, '0 COMMIT'],
      [1, forUpdate('skip-locked'), '1 n=7'],
    ));

  test('a session-level advisory lock survives a rollback, and must be released as often as it was taken', () =>
    expectBoth(
      [0, begin, '0 BEGIN'],
      [0, lock('session'), '0 true'],
      [0, lock('session', false), '0 true'],
      [0, rollback, '0 ROLLBACK'],
      [1, lock('session', false), '1 false'],
      [1, lock('session'), '1 waits'],
      [0, unlock, '0 true', '1 waits'],
      [0, unlock, '0 true', '1 true'],
      [0, unlock, '0 false'],
    ));

  test('a transaction-level advisory lock ends with its transaction, and cannot be released before', () =>
    expectBoth(
      [0, begin, '0 BEGIN'],
      [0, lock('transaction'), '0 true'],
      [0, unlock, '0 false'],
      [1, lock('transaction'), '1 waits'],
      [0, commit, '0 COMMIT', '1 true'],
      // Outside BEGIN, this statement is a transaction of its own.
      [2, lock('transaction', false), '2 true'],
    ));

  test.each(['vanish', 'terminate'] as const)(
    'a connection that is gone (%s) has written nothing and locks nothing',
    (how) =>
      expectBoth(
        [0, begin, '0 BEGIN'],
        [0, say(set(7)), '0 7'],
        [0, lock('session'), '0 true'],
        [1, forUpdate('wait'), '1 waits'],
        [2, lock('session'), '1 waits', '2 waits'],
        [0, { act: how }, '1 n=0', '2 true'],
      ),
  );

  test('the server notices only after its statement has run that a waiting client has disappeared', () =>
    expectBoth(
      [0, begin, '0 BEGIN'],
      [0, forUpdate('wait'), '0 n=0'],
      [1, say(set(7)), '1 waits'],
      [1, { act: 'vanish' }],
      [0, commit, '0 COMMIT'],
      [0, select, '0 n=7'],
    ));

  test('a conditional update counts one row or none, and checks again if it had to wait for the row', () =>
    expectBoth(
      [0, say(setIf(0, 1)), '0 1'],
      [1, say(setIf(0, 1)), '1 0 rows'],
      [0, begin, '0 BEGIN'],
      [0, say(setIf(1, 2)), '0 2'],
      // Version 2 is not committed yet, so this statement does not see it and need not wait.
      [1, say(setIf(2, 3)), '1 0 rows'],
      [1, begin, '1 BEGIN'],
      [1, say(setIf(1, 2)), '1 waits'],
      [0, commit, '0 COMMIT', '1 0 rows'],
      // The update has changed nothing, but its transaction still locks the row.
      [2, forUpdate('nowait'), '2 55P03'],
      [1, commit, '1 COMMIT'],
      [2, forUpdate('nowait'), '2 n=2 v2'],
    ));

  test('an existing unique key is refused with 23505, and an uncommitted one makes the client wait', () =>
    expectBoth(
      [0, begin, '0 BEGIN'],
      [0, say(insert), '0 1 row'],
      [1, say(insert), '1 waits'],
      [0, rollback, '0 ROLLBACK', '1 1 row'],
      [0, say(insert), '0 23505'],
      [2, say({ run: 'find', key: 'k' }), '2 "x"'],
    ));

  test('an effect and its key in one message happen together or not at all', () =>
    expectBoth([0, say(set(1), insert), '0 1, 1 row'], [1, say(set(2), insert), '1 23505'], [1, select, '1 n=1']));

  test.each([
    ['commits', commit, ['0 COMMIT', '1 23505']],
    ['rolls back', rollback, ['0 ROLLBACK', '1 1, 1 row']],
  ] as const)('one idempotency key from two connections at once has one effect if the first %s', (_, end, news) => {
    const purchase = say({ run: 'update', row: 'a', to: 'n + 1', where: null, by: null }, insert);
    return expectBoth(
      // BEGIN keeps the first purchase open, so that the second one certainly overlaps it.
      [0, begin, '0 BEGIN'],
      [0, purchase, '0 1, 1 row'],
      [1, purchase, '1 waits'],
      [0, end, ...news],
      [1, say({ run: 'find', key: 'k' }), '1 "x"'],
      [2, select, '2 n=1'],
    );
  });

  test('an error releases all locks at once, and the COMMIT that follows answers ROLLBACK', () =>
    expectBoth(
      [0, say(insert), '0 1 row'],
      [0, begin, '0 BEGIN'],
      [0, say(set(7)), '0 7'],
      [1, forUpdate('wait'), '1 waits'],
      [0, say(insert), '0 23505', '1 n=0'],
      [0, select, '0 25P02'],
      [0, commit, '0 ROLLBACK'],
    ));

  test('a sequence never returns a number twice, but a column does after a rollback', () =>
    expectBoth(
      [0, begin, '0 BEGIN'],
      [0, say({ run: 'nextval' }), '0 1'],
      [0, say({ run: 'raise version', row: 'a' }), '0 1'],
      [0, rollback, '0 ROLLBACK'],
      [1, say({ run: 'nextval' }), '1 2'],
      [1, say({ run: 'raise version', row: 'a' }), '1 1'],
    ));

  test.each([
    ['idle_in_transaction_session_timeout', begin, '25P03'],
    ['idle_session_timeout', lock('session'), '57P05'],
  ] as const)('a session that is idle for too long (%s) is ended and told so', async (setting, act, code) => {
    await startAfresh();
    const simulated = simulatedPostgres();
    const idle = await connectPostgres(server.port);
    const next = await connectPostgres(server.port);
    const told = new Promise((resolve) => idle.on('error', (error: Error & { code?: string }) => resolve(error.code)));
    await idle.query(`SET ${setting} = '50ms'`);
    for (const one of [act, lock('session')]) {
      if (one.act !== 'say') continue;
      simulated.say('idle', one.statements);
      await idle.query(one.statements.map(sqlOf).join('; '));
    }
    simulated.answerOf('idle');
    simulated.say('next', [{ run: 'lock', key: '1', scope: 'session', waits: true }]);
    expect(simulated.waits('next')).toBe(true);
    simulated.idle('idle');
    expect(simulated.answerOf('idle')?.code).toBe(code);
    expect(simulated.waits('next')).toBe(false);
    await next.query('SELECT pg_advisory_lock(1)');
    expect(await told).toBe(code);
    await Promise.all([idle.end(), next.end()]);
  });

  test('give the same answers to random scripts', async () => {
    seen.clear();
    const alike = fc.property(scripts, async (steps) => void (await play(steps)));
    // After this time, shrinking stops and the counterexample is reported.
    await fc.assert(alike, { numRuns: 200, plugins: [fc.interruptAfterTimeLimit(45_000)] });
    const wanted = ['waits', '55P03', '23505', '25P02', 'vanish', 'terminate'];
    expect(wanted.filter((what) => !seen.has(what))).toEqual([]);
  });
});

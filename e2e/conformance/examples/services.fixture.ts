// The printed handlers, and what they take for granted: tables, the `sql` tag, other services, and crashes.
import type { sharedDatabase } from './database.fixture.ts';
import { load, printed } from './printed.ts';
import type { Session } from './sql-session.ts';

const functions = (...names: string[]): string =>
  names.map((name) => printed('idempotency', `function ${name}`)).join('\n');

export const code = {
  onePayment: printed('idempotency', 'CREATE UNIQUE INDEX'),
  // The block of `work` defines `isOld`.
  pay: functions('pay', 'work', 'alertPerson'),
  keys: printed('idempotency', 'CREATE TABLE keys'),
  reconcile: printed('idempotency', 'function reconcile'),
  handler: functions('postCharge', 'work', 'takeOver', 'alertPerson'),
  forget: printed('idempotency', 'DELETE FROM keys'),
  saga: printed('sagas', 'function advance'),
  giveBack: printed('sagas', "'returning'"),
  alert: printed('sagas', 'SELECT id FROM orders'),
  outbox: `${printed('sagas', 'function relay')}\n${printed('sagas', 'function consume')}`,
  forward: printed('queues', 'version < :version'),
};

export type Calls<Name extends string> = Record<Name, (...values: unknown[]) => Promise<unknown>>;

export const paymentTables = `
  CREATE TABLE alerts (ref uuid PRIMARY KEY);
  CREATE TABLE orders (id bigint PRIMARY KEY, amount int NOT NULL CHECK (amount > 0));
  CREATE TABLE payments (
    id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
    order_id bigint NOT NULL REFERENCES orders,
    amount int NOT NULL CHECK (amount > 0),
    created timestamptz NOT NULL DEFAULT now(),
    state text NOT NULL CHECK (state IN ('pending', 'paid', 'failed', 'refunded'))
  );
  INSERT INTO orders VALUES (42, 60), (43, 60)`;

export const shopTables = `
  CREATE TABLE alerts (ref uuid PRIMARY KEY);
  CREATE TABLE shops (id int PRIMARY KEY, balance int NOT NULL DEFAULT 0 CHECK (balance >= 0));
  CREATE TABLE charges (ref uuid PRIMARY KEY, shop int NOT NULL REFERENCES shops, body jsonb NOT NULL, response jsonb NOT NULL);
  INSERT INTO shops VALUES (1), (2)`;

export const orderTables = `
  CREATE TABLE orders (
    id int PRIMARY KEY,
    total int NOT NULL CHECK (total > 0),
    step text NOT NULL DEFAULT 'reserve' CHECK (step IN
      ('reserve', 'charge', 'ship', 'done', 'refund', 'restock', 'cancelled',
       'refund-stuck', 'restock-stuck', 'returning')),
    placed timestamptz NOT NULL DEFAULT now(),
    state text,
    version int NOT NULL DEFAULT 0
  );
  CREATE TABLE outbox (id serial PRIMARY KEY, body jsonb NOT NULL, sent boolean NOT NULL DEFAULT false);
  CREATE INDEX ON outbox (id) WHERE NOT sent;
  CREATE TABLE inbox (id int PRIMARY KEY);
  CREATE TABLE members (id int PRIMARY KEY, points int NOT NULL DEFAULT 0 CHECK (points >= 0));
  INSERT INTO members VALUES (7)`;

/** Wraps each statement and each call that leaves the process. */
export type Step = <T>(work: () => Promise<T>) => Promise<T>;
export const direct: Step = (work) => work();

type Tag = (parts: TemplateStringsArray, ...values: unknown[]) => Promise<unknown[] & { count: number | null }>;

/** Runs the code with an `sql` tag like that of Postgres.js, and gives the functions that it declares. */
export function program<Functions>(source: string, session: Session, step: Step, given: object): Functions {
  const tag: Tag = async (parts, ...values) => {
    const text = parts.reduce((sql, part, at) => `${sql}:p${at - 1}${part}`);
    const named = values.map((value, at) => [`p${at}`, typeof value === 'object' ? JSON.stringify(value) : value]);
    const { rows, rowCount } = await step(() => session.run(text, Object.fromEntries(named)));
    return Object.assign(rows, { count: rowCount });
  };
  // Only a crash ends these transactions early, and the server then rolls back.
  async function begin<T>(work: (tx: Tag) => Promise<T>): Promise<T> {
    await tag`BEGIN`;
    const result = await work(tag);
    await tag`COMMIT`;
    return result;
  }
  const exported = source.replaceAll(/^async function/gm, 'export $&');
  return load<Functions>(exported, { sql: Object.assign(tag, { begin }), ...given });
}

class Crash extends Error {}

/** Runs the work until it crashes at this point. Each step has one point before it and one after it. */
export async function crashAt(point: number, work: (step: Step) => Promise<unknown>): Promise<void> {
  let passed = 0;
  const pass = (): void => {
    if (passed++ === point) throw new Crash();
  };
  try {
    await work(async (one) => {
      pass();
      const result = await one();
      pass();
      return result;
    });
  } catch (error) {
    if (error instanceof Crash) return;
    throw error;
  }
  throw new Error(`the work has only ${passed} points`);
}

type Crasher = (point: number, work: (session: Session, step: Step) => Promise<unknown>) => Promise<unknown>;

/** Like `crashAt`, on a connection that closes with the process. */
export function crasher(crowd: ReturnType<typeof sharedDatabase>['crowd']): Crasher {
  return (point, work) => crowd(1, (session) => crashAt(point, (step) => work(session, step)));
}

export const pointsOf = (steps: number): number[] => Array.from({ length: 2 * steps }, (_, point) => point);

/** Stops a process after this many steps, until `resume` is called. */
export function stopAfter(steps: number): { step: Step; stopped: Promise<void>; resume(): void } {
  const stopped = Promise.withResolvers<void>();
  const resumed = Promise.withResolvers<void>();
  let done = 0;
  const step: Step = async (work) => {
    const result = await work();
    if (++done === steps) {
      stopped.resolve();
      await resumed.promise;
    }
    return result;
  };
  return { step, stopped: stopped.promise, resume: resumed.resolve };
}

/** Starts the work, and holds it just before this step. Gives a function that lets it finish. */
export async function stallBefore<T>(nth: number, work: (step: Step) => Promise<T>): Promise<() => Promise<T>> {
  const gate = stopAfter(nth);
  const result = work((one) => gate.step(async () => {}).then(one));
  await Promise.race([gate.stopped, result.then(() => Promise.reject(new Error(`the work has no step ${nth}`)))]);
  return () => {
    gate.resume();
    return result;
  };
}

/** Another company's service. It acts once for each key, and repeats its first answer, even a refusal. */
export class Service<Request> {
  readonly effects: Request[] = [];
  readonly answers = new Map<string, boolean>();
  calls = 0;
  accepts: (request: Request) => boolean = () => true;

  async call(request: Request, key: string): Promise<boolean> {
    this.calls += 1;
    const first = this.answers.get(key);
    if (first !== undefined) return first;
    const ok = this.accepts(request);
    this.answers.set(key, ok);
    if (ok) this.effects.push(request);
    return ok;
  }
}

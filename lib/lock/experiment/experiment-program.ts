// The program of the clients in an experiment, as a list of steps. Settings decide how long they take and whether there
// is a lock.
import type {
  Backend,
  CodeSlot,
  CodeText,
  Instruction,
  Ms,
  NodeId,
  Program,
  ProgramOutline,
  PropertyId,
  Scenario,
} from '../types/index.ts';
import type { Choices } from './choices.ts';
import { renewsEvery } from './heartbeats.ts';

export type { ProgramOutline } from '../types/index.ts';

type Step = ProgramOutline['steps'][number];

/** A line of code with slots. It is plain data, since a scenario is sent to the page and to the search worker. */
export function code(texts: TemplateStringsArray, ...slots: readonly CodeSlot[]): CodeText {
  return texts.flatMap((text, at) => (slots[at] ? [text, { slot: slots[at] }] : [text]));
}

export const ABOUT_LOCKS: readonly Instruction['op'][] = ['acquire', 'stillMine', 'release'];
export const ACQUIRE: Step = { op: 'acquire', text: code`const ${'held'} = await lock.${'acquire'};` };
export const CHECK: Step = { op: 'stillMine', text: code`if (${'held'}.stillMine())` };
export const RELEASE: Step = { op: 'release', text: code`await lock.release(${'held'});` };

/**
 * By default each client adds one to a number, which shows every lost update. For an effect that may happen only once,
 * all clients ask for the same thing: two that each add one, one after the other, would not be a mistake. They book a
 * seat if it is free, unless the backend is itself meant to prevent a repeat. Then they charge for one purchase without
 * looking first.
 */
function taskOf({ task }: Choices, backend: Backend, property: PropertyId): NonNullable<Choices['task']> {
  if (task !== undefined || property !== 'no-double-effect') return task ?? 'add';
  return backend.singleUse ? 'charge' : 'book';
}

export function standardOutline(choices: Choices, backend: Backend, property: PropertyId): ProgramOutline {
  const { hold } = choices;
  // A worker does not look at its clock before it does the job.
  const recheck = choices.recheck && !backend.singleUse;
  const task = taskOf(choices, backend, property);
  const locks = backend.locks !== false;
  const books = task === 'book';
  if (task === 'charge') {
    const steps: readonly (Step | false)[] = [
      locks && ACQUIRE,
      hold > 0 && { op: 'work', text: 'await prepare(order);' },
      locks && recheck && CHECK,
      { op: 'write', text: 'await payments.charge(order); // all clients have the same order' },
      locks && RELEASE,
    ];
    return { name: 'charge for one purchase', steps: steps.filter((step) => step !== false) };
  }
  const steps: readonly (Step | false)[] = [
    locks && ACQUIRE,
    {
      op: 'read',
      text: books
        ? code`const seat = await store.read(${'readToken'});`
        : code`const ${'n'} = await store.read(${'readToken'});`,
    },
    books && { op: 'ifFree', text: 'if (seat.available)' },
    hold > 0 && { op: 'work', text: books ? 'await fillIn(form);' : code`const next = ${'n'} + ${'one'};` },
    locks && recheck && CHECK,
    {
      // Without a lock, the write itself has to check that the seat is still free.
      op: books && !locks ? 'compareAndWrite' : 'write',
      text: books ? code`await store.write(taken${'token'}); // ticket` : code`await store.write(next${'token'});`,
    },
    locks && RELEASE,
  ];
  return { name: books ? 'book a seat' : 'add one', steps: steps.filter((step) => step !== false) };
}

/**
 * Clients that start together and want the same lock share one program, so that a search can treat them as alike. All
 * want the same lock, unless there are `keys`, which they take in turn.
 */
export function programsOf(
  outline: ProgramOutline,
  choices: Choices,
  names: readonly NodeId[],
  keys: readonly string[] = [],
): Scenario['clients'] {
  const made = new Map<string, Program>();
  return Object.fromEntries(
    names.map((id, index) => {
      const begins = index * choices.stagger;
      const key = keys[index % keys.length];
      const reversed = choices.twoLocks === 'opposite-order' && index % 2 === 1;
      const same = `${key} at ${begins}, ${reversed}`;
      const own = key === undefined ? outline : { ...outline, key };
      const program = made.get(same) ?? programOf(own, choices, begins, reversed);
      made.set(same, program);
      return [id, program];
    }),
  );
}

function programOf(outline: ProgramOutline, choices: Choices, begins: Ms, reversed: boolean): Program {
  const { name, key = 'lock', otherKey = 'other', steps, endsWhenExpired } = outline;
  const { ttl, hold, patience, margin, bound, onLost, minHold, rounds = 1 } = choices;
  const renew = renewsEvery(choices);
  const other = choices.twoLocks ? { other: { key: otherKey, first: reversed } } : {};
  const begun = begins > 0 ? 1 : 0;
  const write = steps.findIndex(({ op }) => op === 'write' || op === 'compareAndWrite');
  const end = begun + rounds * steps.length;
  const lineOf = (op: Instruction['op'], round: number): Instruction => {
    const behindWrite = begun + round * steps.length + write + 1;
    // Giving up ends only this round.
    const nextRound = round + 1 < rounds ? { else: begun + (round + 1) * steps.length } : {};
    switch (op) {
      case 'acquire':
        return { op, key, ttl, patience, ...(renew === null ? {} : { renew }), ...other, ...nextRound };
      case 'work':
        return { op, takes: [hold, hold] };
      case 'ifFree':
        return { op, else: behindWrite };
      case 'stillMine':
        return { op, else: endsWhenExpired ? end : behindWrite };
      case 'write':
        return bound === null ? { op } : { op, within: bound };
      case 'read':
      case 'compareAndWrite':
      case 'release':
        return { op };
      default:
        throw new Error(`an outline has no step '${op}'`);
    }
  };
  const lines = Array.from({ length: rounds }).flatMap((_, round) =>
    steps.map(({ op, text }) => ({ text, run: lineOf(op, round) })),
  );
  const sleep = { text: code`await sleep(${'takes'});`, run: { op: 'work', takes: [begins, begins] } } as const;
  return {
    name,
    lines: begins > 0 ? [sleep, ...lines] : lines,
    ...(margin === null ? {} : { stopBefore: margin }),
    ...(minHold ? { minHold } : {}),
    ...(onLost === 'stop' ? {} : { onLost }),
  };
}

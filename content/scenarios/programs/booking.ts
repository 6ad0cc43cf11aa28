// A request for seat 14A: check whether it is available, then take it. 47 requests fit into the gap between check and
// write. Each accepted write is a ticket, so the register counts 0 as available and anything else as sold.
import { code, type NodeId, type ProgramOutline, type Scenario } from '#lib/lock/index.ts';

export const bookingWithoutLock: ProgramOutline = {
  name: 'book seat 14A',
  steps: [
    { op: 'read', text: "const seat = await db.read('14A');" },
    { op: 'ifFree', text: "if (!seat.available) return 'sold';" },
    { op: 'write', text: "await db.write('14A', { available: false }); // ticket" },
  ],
};

export const bookingWithLock: ProgramOutline = {
  name: 'book seat 14A under a lock',
  key: 'seat:14A',
  steps: [
    { op: 'acquire', text: code`const ${'held'} = await lock.tryAcquire('seat:14A', ${'options'});` },
    { op: 'read', text: "const seat = await db.read('14A');" },
    { op: 'ifFree', text: 'if (seat.available)' },
    { op: 'write', text: "  await db.write('14A', { available: false }); // ticket" },
    { op: 'release', text: code`await lock.release(${'held'});` },
  ],
};

/** The same request with a short lease, which asks a second time. The token goes along with every write. */
export const bookingWithShortLease: ProgramOutline = {
  name: 'book seat 14A under a short lease',
  key: 'seat:14A',
  steps: [
    { op: 'acquire', text: code`const ${'held'} = await lock.acquire('seat:14A', ${'options'});` },
    { op: 'read', text: "const seat = await db.read('14A');" },
    { op: 'ifFree', text: 'if (seat.available)' },
    { op: 'write', text: code`  await db.write('14A', { available: false }${'token'}); // ticket` },
    { op: 'release', text: code`await lock.release(${'held'});` },
  ],
};

export const bookingOutcomes = {
  done: 'ticket confirmed',
  taken: 'no ticket',
  held: 'another request is booking this seat',
} as const satisfies Scenario['outcomes'];

/** r1 to r47, on two app servers, as in the incident. */
const requests: readonly NodeId[] = Array.from({ length: 47 }, (_, index) => `r${index + 1}`);

/** The incident that the model with two requests represents. */
export function withAllRequests(model: Scenario, story: Pick<Scenario, 'id' | 'title' | 'point' | 'expect'>): Scenario {
  const { states: _, script: __, bounds: ___, madeFrom, ...rest } = model;
  const [program] = Object.values(model.clients);
  if (!program || !madeFrom) throw new Error(`'${model.id}' is no model of requests`);
  return {
    ...rest,
    ...story,
    clients: Object.fromEntries(requests.map((id) => [id, program])),
    groups: { 'server 1': requests.slice(0, 24), 'server 2': requests.slice(24) },
    searchOn: model.id,
    madeFrom: { ...madeFrom, choices: { ...madeFrom.choices, clients: requests.length } },
  };
}

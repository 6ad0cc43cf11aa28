// The questions that a demo may ask before it runs. An author names one: `<Demo id="…" predict="late-write" />`. The
// run decides which option is right, and the question fits only if exactly one is.
import {
  type Access,
  type Chronicle,
  chronicle,
  type Ms,
  type NodeId,
  type PropertyId,
  type Scenario,
  type Trace,
} from '#lib/lock/index.ts';

type Facts = {
  readonly scenario: Scenario;
  readonly trace: Trace;
  readonly story: Chronicle;
  readonly clients: readonly NodeId[];
  /** Accepted writes, in order. */
  readonly written: readonly Access[];
  /** The client that the question is about: the one that a fault hit, or else the last to write. */
  readonly subject: NodeId;
  readonly other: NodeId;
};

export type PredictionOption = {
  readonly id: string;
  text(facts: Facts): string;
  is(facts: Facts): boolean;
  /** Whether it goes after the others, so that numbers rise. */
  isLast?(facts: Facts): boolean;
  /** The outcome in words, if this option is right. */
  told(facts: Facts): string;
};

export type PredictionQuestion = {
  readonly id: string;
  ask(facts: Facts): string;
  readonly options: readonly [PredictionOption, PredictionOption, ...PredictionOption[]];
  /** The property that it is about. The demo must check it. */
  readonly property?: PropertyId;
};

const lateWrite: PredictionQuestion = {
  id: 'late-write',
  ask: ({ subject }) => `What happens to ${subject}’s write?`,
  options: [
    {
      id: 'over',
      text: ({ other }) => `The store accepts it, and it overwrites ${other}’s write`,
      is: ({ written, subject }) => written.findIndex(({ who }) => who === subject) > 0,
      told: ({ subject, other }) =>
        `${other} writes first, and the store accepts ${subject}’s older write on top of it.`,
    },
    {
      id: 'refused',
      text: ({ other }) => `The store refuses it because it has seen ${other}’s higher token`,
      is: ({ story, written, subject }) => !wrote(written, subject) && story.accesses.some(isRefusedWriteOf(subject)),
      told: ({ subject, other }) => `The store has seen ${other}’s higher token and refuses ${subject}’s write.`,
    },
    {
      id: 'unsent',
      text: ({ subject }) => `${subject} does not send it: it notices that its lease has expired`,
      is: ({ story, written, subject }) => !wrote(written, subject) && !story.accesses.some(isRefusedWriteOf(subject)),
      told: ({ subject }) => `${subject} notices in time, and sends no write.`,
    },
    {
      id: 'first',
      text: ({ other }) => `It arrives before ${other} writes anything`,
      is: ({ written, subject }) => written[0]?.who === subject,
      told: ({ subject }) => `${subject}’s write reaches the store first.`,
    },
  ],
};

const finalValue: PredictionQuestion = {
  id: 'final-value',
  ask: () => 'Two clients each add 1 to a number that starts at 0. What does the store hold at the end?',
  options: [
    valueIs(0, 'no write was accepted'),
    valueIs(1, 'one of the two additions is missing'),
    valueIs(2, 'both additions are there'),
  ],
};

const foreignDelete: PredictionQuestion = {
  id: 'foreign-delete',
  property: 'only-owner-releases',
  ask: ({ subject, other }) =>
    `${subject} wakes up and releases the lock, which ${other} now holds. What happens to the lock?`,
  options: [
    {
      id: 'gone',
      text: ({ other }) => `It is deleted while ${other} is still working`,
      is: ({ trace }) => trace.broken.includes('only-owner-releases'),
      told: ({ subject, other }) => `${subject}’s release deletes ${other}’s lock.`,
    },
    {
      id: 'kept',
      text: ({ other }) => `Nothing: ${other} keeps it`,
      is: ({ trace }) => !trace.broken.includes('only-owner-releases'),
      told: ({ subject, other }) => `${subject}’s release deletes nothing, and ${other} keeps the lock.`,
    },
  ],
};

const afterCrash: PredictionQuestion = {
  id: 'after-crash',
  ask: ({ subject, other }) =>
    `${subject} crashes while it holds the lock, so it never releases it. What happens to ${other}?`,
  options: [
    {
      id: 'at-once',
      text: ({ subject, other }) =>
        `${other} gets the lock immediately, because the server notices that ${subject} is gone`,
      is: (facts) => grantOf(facts) !== null && !waitedForTheLease(facts),
      told: ({ other }) => `${other} gets the lock immediately.`,
    },
    {
      id: 'after-lease',
      text: ({ subject, other }) => `${other} gets it when ${subject}’s lease has run out`,
      is: (facts) => grantOf(facts) !== null && waitedForTheLease(facts),
      told: ({ subject, other }) =>
        `${other} waits for ${subject}’s lease to run out, because nothing reports the crash.`,
    },
    {
      id: 'never',
      text: ({ other }) => `${other} waits forever`,
      is: (facts) => grantOf(facts) === null,
      told: ({ other }) => `${other} never gets the lock.`,
    },
  ],
};

const believers: PredictionQuestion = {
  id: 'believers',
  property: 'one-believer',
  ask: () => 'Will two clients believe at the same moment that they hold the lock?',
  options: [
    {
      id: 'two',
      text: () => 'Yes, for a while both do',
      is: ({ trace }) => trace.broken.includes('one-believer'),
      told: ({ subject, other }) => `For a while, ${subject} and ${other} both believe that they hold the lock.`,
    },
    {
      id: 'one',
      text: () => 'No, never more than one',
      is: ({ trace }) => !trace.broken.includes('one-believer'),
      told: () => 'Only one client at a time believes that it holds the lock.',
    },
  ],
};

const winner: PredictionQuestion = {
  id: 'winner',
  ask: () => 'Who is told that the seat is theirs?',
  options: [
    onlyBooked('first', 0),
    onlyBooked('second', 1),
    {
      id: 'both',
      text: () => 'Both',
      is: ({ written, clients }) => clients.every((id) => wrote(written, id)),
      told: ({ clients }) => `${clients.join(' and ')} are both told that the seat is theirs.`,
    },
    {
      id: 'neither',
      text: () => 'Neither',
      is: ({ written }) => written.length === 0,
      told: () => 'Neither client gets the seat.',
    },
  ],
};

const tickets: PredictionQuestion = {
  id: 'tickets',
  ask: ({ clients }) => `${clients.length} requests, one seat. How many tickets are sold?`,
  options: [
    ticketsSold(
      'none',
      () => 'None',
      (sold) => sold === 0,
    ),
    ticketsSold(
      'one',
      () => 'One',
      (sold) => sold === 1,
    ),
    {
      ...ticketsSold(
        'some',
        ({ clients }) => (clients.length > 2 ? `More than one, fewer than ${clients.length}` : 'More than two'),
        (sold, all) => (all > 2 ? sold > 1 && sold < all : sold > all),
      ),
      isLast: ({ clients }) => clients.length <= 2,
    },
    ticketsSold(
      'all',
      ({ clients }) => (clients.length > 2 ? `All ${clients.length}` : 'Two'),
      (sold, all) => sold > 1 && sold === all,
    ),
  ],
};

const effects: PredictionQuestion = {
  id: 'effects',
  ask: () => 'The work should be done once. How many times is it done?',
  options: [
    timesDone('never', 'Not at all', (times) => times === 0),
    timesDone('once', 'Once', (times) => times === 1),
    timesDone('twice', 'Twice', (times) => times > 1),
  ],
};

const secondRead: PredictionQuestion = {
  id: 'second-read',
  ask: () => 'Payment A has locked Ann’s row and read €100. What does the same query give payment B?',
  options: [
    {
      id: 'old',
      text: () => '€100, because B asked before A changed it',
      is: (facts) => secondReadOf(facts)?.value === 0,
      told: () => 'B reads €100 too.',
    },
    {
      id: 'new',
      text: () => '€20, the balance that A leaves',
      is: (facts) => secondReadOf(facts)?.value === 1,
      told: () => 'B waits until A commits, and then reads €20.',
    },
    {
      id: 'error',
      text: () => 'An error, because the row is locked',
      is: (facts) => secondReadOf(facts) === undefined,
      told: () => 'B reads nothing.',
    },
  ],
};

const nextToken: PredictionQuestion = {
  id: 'next-token',
  property: 'rising-tokens',
  ask: ({ clients: [first, second] }) => `${first} was granted the lock with a token. Which token does ${second} get?`,
  options: [
    tokenIs('higher', 'higher than', 1),
    tokenIs('same', 'equal to', 0),
    {
      id: 'none',
      text: ({ clients: [, second] }) => `None: ${second} never gets the lock`,
      is: ({ story }) => story.leases.length === 1,
      told: ({ clients: [, second] }) => `${second} never gets the lock.`,
    },
  ],
};

const retry: PredictionQuestion = {
  id: 'retry',
  property: 'no-double-effect',
  ask: ({ subject }) => `${subject} gets no reply and sends its request again. How does the step end?`,
  options: [
    {
      id: 'repeated',
      text: ({ subject }) => `The work is done twice, and ${subject} reports success`,
      is: (facts) => facts.written.length > 1 && succeeded(facts),
      told: () => 'The retry does the work a second time.',
    },
    {
      id: 'failed',
      text: ({ subject }) => `The work is done once, but ${subject} reports a failure`,
      is: (facts) => facts.written.length === 1 && !succeeded(facts),
      told: ({ subject }) => `The work is done, but ${subject} never finds out.`,
    },
    {
      id: 'confirmed',
      text: ({ subject }) => `The work is done once, and ${subject} reports success`,
      is: (facts) => facts.written.length === 1 && succeeded(facts),
      told: ({ subject }) => `The retry changes nothing, and ${subject} learns that its first attempt succeeded.`,
    },
  ],
};

export const questions: readonly PredictionQuestion[] = [
  lateWrite,
  finalValue,
  foreignDelete,
  afterCrash,
  believers,
  winner,
  tickets,
  effects,
  secondRead,
  nextToken,
  retry,
];

export function factsOf(scenario: Scenario, trace: Trace): Facts {
  const story = chronicle(trace);
  const clients = Object.keys(scenario.clients);
  const written = story.accesses.filter(({ what, accepted }) => what === 'write' && accepted);
  const struck = trace.steps.flatMap(({ move }) =>
    move.kind === 'fault' && 'node' in move.fault && clients.includes(move.fault.node) ? [move.fault.node] : [],
  );
  const subject = struck[0] ?? written.at(-1)?.who ?? clients[0] ?? '';
  // Of several others, the last one that wrote.
  const other = (written.findLast(({ who }) => who !== subject)?.who ?? clients.find((id) => id !== subject)) || '';
  return { scenario, trace, story, clients, written, subject, other };
}

function wrote(written: readonly Access[], id: NodeId): boolean {
  return written.some(({ who }) => who === id);
}

function secondReadOf({ story, clients: [, second] }: Facts): Access | undefined {
  return story.accesses.find(({ who, what }) => who === second && what === 'read');
}

function isRefusedWriteOf(id: NodeId) {
  return ({ who, what, accepted }: Access) => who === id && what === 'write' && !accepted;
}

function valueIs(value: number, meaning: string): PredictionOption {
  return {
    id: `${value}`,
    text: () => `${value}: ${meaning}`,
    is: ({ written }) => (written.at(-1)?.value ?? 0) === value,
    told: ({ written }) =>
      `${written.length === 1 ? '1 write is' : `${written.length} writes are`} accepted, and the store holds ${value}.`,
  };
}

function onlyBooked(id: string, at: number): PredictionOption {
  return {
    id,
    text: ({ clients }) => `Only ${clients[at]}`,
    is: ({ written, clients }) => written.length > 0 && written.every(({ who }) => who === clients[at]),
    told: ({ clients }) => `Only ${clients[at]} is told that the seat is theirs.`,
  };
}

function ticketsSold(
  id: string,
  text: PredictionOption['text'],
  fits: (sold: number, all: number) => boolean,
): PredictionOption {
  return {
    id,
    text,
    is: ({ written, clients }) => fits(written.length, clients.length),
    told: ({ written, clients }) =>
      `${written.length} of ${clients.length} requests ${written.length === 1 ? 'gets a ticket' : 'get a ticket'}.`,
  };
}

function timesDone(id: string, text: string, fits: (times: number) => boolean): PredictionOption {
  return {
    id,
    text: () => text,
    is: ({ written }) => fits(written.length),
    told: () => (fits(0) ? 'The work is never done.' : `The work is done ${text.toLowerCase()}.`),
  };
}

/** `sign` compares the second client's token with the first client's. */
function tokenIs(id: string, relation: string, sign: number): PredictionOption {
  return {
    id,
    text: ({ clients: [first] }) => `A token ${relation} ${first}’s`,
    is: ({ story, clients }) => {
      const [first, second] = clients.map((client) => story.leases.find(({ who }) => who === client)?.fence);
      return typeof first === 'number' && typeof second === 'number' && Math.sign(second - first) === sign;
    },
    told: ({ clients: [first, second] }) => `${second}’s token is ${relation} ${first}’s.`,
  };
}

function succeeded({ story, subject }: Facts): boolean {
  return story.endings.some(({ who, outcome }) => who === subject && outcome === 'done');
}

/** When the other client first got the lock; null if it never did. */
function grantOf({ story, other }: Facts): Ms | null {
  return story.leases.find(({ who }) => who === other)?.terms[0]?.at ?? null;
}

function waitedForTheLease(facts: Facts): boolean {
  const held = facts.story.leases.find(({ who }) => who === facts.subject);
  const grant = grantOf(facts);
  return held?.ended === 'expired' && grant !== null && grant >= held.until;
}

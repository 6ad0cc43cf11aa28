// Candidates for a number that many requests change: a stock, a rate limit or a total.
import { type Candidate, no, worse, yes } from '#lib/wizard/tree.ts';
import { harmless } from './against-locks.ts';

export const escrow: Candidate = {
  id: 'escrow',
  title: 'No lock: split the stock into shares',
  name: 'Escrow, a split counter',
  say: 'One row can’t take this many writes, so I’d split the stock into shares and let each server sell from its own share with a conditional update.',
  detail:
    'I’d split the stock into shares, one per server. Each server sells from its own share with a conditional update, and I rebalance when a share runs low.',
  because:
    'A row accepts one writer at a time, so ten rows can handle ten sales in parallel. Each sale still checks its own share, so the total stock never drops below zero.',
  watch:
    'The last few units are the hard part, because one share can be empty while another still has stock. Explain how you rebalance, and only show “sold out” when all shares are empty.',
  cost: 'You have to rebalance the shares, which is only worthwhile if one row is the bottleneck.',
  verdicts: {
    conflict: {
      condition: yes('A condition on each share stops it from dropping below zero.'),
      unique: worse('You cannot split a unique key into shares.'),
      repeat: worse('Splitting reduces contention, but it does not recognise a retry.'),
      edit: no('An edited record is not a quantity that you can split into shares.'),
    },
    harm: { nothing: harmless, waste: worse('Splitting a quantity into shares does not prevent duplicate work.') },
    guarded: {
      rows: yes('Stock is a quantity, so you can split it across rows.'),
      external: no('You have no stock to split.'),
      file: no('A file is not a quantity that you can split into shares.'),
      role: no('You cannot split a single role into shares.'),
      job: no('You cannot split a single run into shares.'),
      counter: worse('Start with one atomic counter. Split it only if it becomes a bottleneck.'),
      otherwise: no('This is not a quantity that you can split into shares.'),
    },
    count: { total: no('There is no limit to divide into shares.') },
    crowd: {
      few: worse('One row can handle this load, so shares would only add work.'),
      flood: yes('Shares spread thousands of requests over many rows.'),
      group: no('Each request needs particular rows, not units from a stock.'),
      single: no('One lot or one seat cannot be split into shares.'),
    },
    scope: {
      one: worse('It only works for a quantity, and your rule is more complex than that.'),
      outside: worse('It splits stock within a database, but some of your steps happen outside it.'),
    },
    hold: {
      moment: yes('Each sale is one short update.'),
      otherwise: worse('Shares spread the load, but they do not free an abandoned item.'),
    },
    regions: {
      many: worse('It only works for a quantity. Each share would still need a home region.'),
      otherwise: yes('Every sale sees the latest value of its share.'),
    },
  },
  alternatives: [
    {
      id: 'queue',
      when: 'Use this if you can tell buyers “accepted” and send them the result a little later.',
    },
  ],
  lesson: 'scale',
  cites: ['escrow'],
};

export const atomicCounter: Candidate = {
  id: 'atomic-counter',
  title: 'No lock: an atomic counter',
  name: 'Atomic counter',
  say: 'I’d increment the counter and set its expiry only if it’s new, in one atomic Redis script, and refuse requests over the limit, because a lock would make every request wait.',
  detail:
    'I’d increment the counter and set its expiry only if it’s new, in one atomic step. In Redis that’s a small Lua script, or INCREX from version 8.8. I allow the request if the count is within the limit. If one process sees all the requests, a token bucket in its memory is enough.',
  because:
    'The race is between reading the count and writing it back. An atomic increment has no such gap, while a lock would make every request wait for every other.',
  watch:
    'Set the expiry in the same step as the first increment. If you set it only once, in a separate command, a crash can leave a counter that never resets. Also say whether you allow requests while the store is down.',
  cost: 'It only works for adding and comparing numbers.',
  verdicts: {
    guarded: {
      rows: no('Your data is more complex than a single count.'),
      external: no('A counter cannot stop a duplicate call to another service.'),
      file: no('A counter cannot stop one writer from overwriting another’s file.'),
      role: no('A counter does not tell you which instance is the leader.'),
      job: no('A counter does not tell you which runs have happened.'),
      counter: yes('Increments work in any order, so clients do not need exclusive access.'),
      otherwise: no('A counter does not tell you which client should do the work.'),
    },
    count: {
      window: yes('The count resets soon, so a lost increment matters only briefly.'),
      balance: no('A Redis failover can lose the latest increments, and a balance must not expire.'),
      total: worse('One key is enough at low traffic, but a popular item sends every increment to the same place.'),
      events: worse('It would count a duplicate event twice. You need to recognise the event by its id.'),
    },
  },
  cases: [
    {
      when: { harm: ['overload'] },
      say: 'I’d have all workers increment one shared counter for each time window, in one atomic step with its expiry, and wait for the next window when it’s over the limit.',
      detail:
        'All workers would share one counter for each time window. One atomic step increments it, and sets its expiry only if it’s new. If the count is over the limit, the worker waits for the next window. If bursts at a window’s edge matter, I use a token bucket in the same kind of script. After a 429, I back off for as long as Retry-After says.',
      verdicts: {
        guarded: {},
        harm: { overload: yes('All workers count against the same limit.') },
        where: { many: yes('All machines reach the same counter.'), one: yes('The count can stay on that machine.') },
        limit: {
          rate: yes('The count resets with each period.'),
          flight: no('It counts starts, not the clients that are still running.'),
        },
      },
      alternatives: [
        { id: 'queue', when: 'Use this if the work can wait. One consumer then makes the calls at a steady pace.' },
      ],
    },
    {
      when: { limit: ['rate'], where: ['one'] },
      title: 'No distributed lock: a rate limiter in memory',
      say: 'Everything runs on one machine, so I’d send all calls through one token bucket in memory.',
      detail:
        'Everything runs on one machine, so I need no Redis. All calls go through one token bucket in memory, and wait when it’s empty. A semaphore beside it limits how many are open at once. After a 429, I back off for as long as Retry-After says.',
      because: 'One process sees every call, so it can count them without a network call.',
      watch:
        'Create the limiter once, not for each request. Several processes each get a share of the limit. A restart forgets the count.',
    },
  ],
  alternatives: [
    {
      id: 'escrow',
      when: 'Use this if a single counter is overloaded or too far away. Give each server a share of the limit.',
    },
  ],
  lesson: 'rate-limits',
  cites: ['redis-increx', 'gitlab-285352', 'github-ratelimit'],
};

export const shardedCounter: Candidate = {
  id: 'sharded-counter',
  title: 'An atomic increment, sharded if one row is too busy',
  name: 'Sharded counter',
  say: 'There’s no limit to check, so I’d use an atomic increment, and spread it over several rows once one row gets too busy.',
  detail:
    'There’s no limit to check, so I wouldn’t lock anything. I’d use an atomic increment, such as SET n = n + 1. If one row gets too busy, I split the count over several rows, add to a random one, and sum them when I read. If I can afford to lose a few in a crash, each server also buffers its increments for a second.',
  because:
    'A row accepts one writer at a time, so ten rows can take ten increments in parallel. Increments work in any order, and no request has to know the total.',
  watch:
    'Start with one row, and add shards when writers wait for it. Each read has to sum the shards, so cache the total. A retry counts twice. With a primary in each region, give each region its own shards.',
  cost: 'Reading the total takes longer, and it cannot enforce a limit.',
  verdicts: {
    guarded: {
      counter: yes('Increments do not need exclusive access.'),
      otherwise: no('It only adds up a number.'),
    },
    count: {
      total: yes('No request depends on the total, so the increments can go to different rows.'),
      events: worse('It would count a duplicate event twice.'),
      otherwise: no('No shard knows the total, so two requests can both pass the limit.'),
    },
  },
  alternatives: [
    {
      id: 'atomic-counter',
      when: 'Use this while one row or one Redis key keeps up. Leave out the expiry and the limit.',
    },
  ],
  lesson: 'rate-limits',
  cites: ['pg-locking'],
};

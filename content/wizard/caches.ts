// Candidates for a value that many clients read and one client should refresh.

import { type Candidate, no, worse, yes } from '#lib/wizard/tree.ts';

export const singleFlight: Candidate = {
  id: 'single-flight',
  title: 'Rebuild once, and serve the stale value meanwhile',
  name: 'Single flight with stale reads',
  say: 'I’d let one request in each process rebuild the entry while the others get the stale value, so a stampede becomes a few queries.',
  detail:
    'I’d let one request in each process rebuild the entry, while the others get the stale value. If that’s still too many rebuilds, I’d add a short Redis lock for the key. Losing that lock only costs one extra rebuild.',
  because:
    'One extra rebuild is harmless, but thousands at once can take the database down. Sharing one rebuild within a process is called single flight. It limits the load to one query per process, without a network call.',
  watch:
    'Keep the value past its refresh time, so that you have something to serve. If the cache is empty, the other requests wait briefly. Check the cache again before you rebuild, and add a random offset to expiry times.',
  cost: 'Readers get an old value during the rebuild.',
  verdicts: {
    guarded: {
      cache: yes('Every reader needs the same value, so one rebuild serves them all.'),
      otherwise: no('It only helps readers of a cached value.'),
    },
    entry: {
      hot: yes('It turns a stampede into a few queries.'),
      otherwise: no('Two processes can still refresh at the same time, and that does harm here.'),
    },
  },
  alternatives: [
    { id: 'do-nothing', when: 'Use this if the key is rarely read and cheap to rebuild.' },
    { id: 'redis', when: 'Add this if one rebuild per process is still too much for the database.' },
  ],
  lesson: 'caches',
  cites: ['kleppmann', 'redis-set'],
};

export const versionedEntry: Candidate = {
  id: 'versioned-entry',
  title: 'Store a version with the cache entry',
  name: 'Versioned cache entry',
  say: 'I’d cache the row’s version with its value and never replace the entry with a lower version, in one atomic script, so a slow request can’t put an old value back.',
  detail:
    'I’d cache the row’s version with its value, and update the entry after each commit. One atomic script replaces it unless the cached version is higher. To invalidate it, I leave a marker with the new version instead of deleting it, so a slow reader can’t put the old value back. Decisions about money still read the database.',
  because: 'A slow request can write its old value after any lock has expired. Comparing versions refuses that write.',
  watch:
    'Deleting or evicting the entry also removes its version, so an old value can get back in. Keep a TTL to limit how long it stays.',
  cost: 'Every cached value needs a version.',
  verdicts: {
    guarded: {
      cache: yes('The cache can compare and write in one step.'),
      otherwise: no('It only protects a cached copy.'),
    },
    entry: {
      stale: yes('The old value has a lower version, so the cache refuses it.'),
      lost: worse('It works, but the loser has to read again and retry.'),
      hot: no('A version check does not reduce the number of rebuilds.'),
      token: no('The version is checked after the refresh has already run.'),
    },
  },
  alternatives: [
    {
      id: 'queue',
      when: 'Use this if you have a stream of database changes. One consumer per key then writes the cache in order.',
    },
  ],
  lesson: 'caches',
  cites: ['kleppmann'],
};

const notShared = worse('It only helps if all callers can use the same result.');

export const sharedRefresh: Candidate = {
  id: 'shared-refresh',
  title: 'One client refreshes, and the others read its result',
  name: 'One shared refresh',
  say: 'I’d let one client claim the refresh with a conditional update and save the result, while the others wait and read it instead of refreshing again.',
  detail:
    'I’d keep the token in one row with a version. One pod claims the refresh with a conditional update on that version, calls the provider and saves the result. The others wait and then read the new token instead of refreshing again. On one machine, I need no row: I take a mutex, a file lock or a browser’s Web Lock, and read the token again before I refresh it.',
  because:
    'A refresh token may only work once. With a lock alone, the pods would take turns and each refresh again. The version tells them that the work is already done.',
  watch:
    'Refresh early, so that the others can keep using the old access token. Give the claim an expiry well above the call’s timeout, and save only if the claim is still yours. If the reply is lost, the user may have to sign in again.',
  cost: 'Other callers wait while one client refreshes.',
  verdicts: {
    conflict: {
      no: yes('The provider does not coordinate your clients, so your database has to.'),
      otherwise: notShared,
    },
    key: { no: yes('The provider would act on every call, so only one client may make it.'), yes: notShared },
    harm: {
      wrong: yes('A second refresh can make the first result invalid.'),
      otherwise: worse('A second call does no harm, so you do not need a durable claim.'),
    },
    guarded: {
      external: yes('Only the client with the claim calls the service.'),
      rows: yes('One row holds both the claim and the result.'),
      cache: yes('A cache can lose the value, so keep the original in a database.'),
      otherwise: no('There is no shared result to fetch from another service.'),
    },
    scope: { one: no('You do not call another service.') },
    hold: {
      moment: yes('The others only wait for one call.'),
      otherwise: worse('The other callers would wait for minutes.'),
    },
    entry: {
      token: yes('Only one client uses the refresh token.'),
      issued: worse('It only works in clients that you control.'),
      local: worse('On one machine, a file lock needs no database and no expiry.'),
      otherwise: worse('An ordinary cache entry does not need a durable claim.'),
    },
    wait: { shared: yes('One call serves all the waiting callers.'), otherwise: notShared },
  },
  alternatives: [
    {
      id: 'queue',
      when: 'Use this if one background worker can refresh ahead of time. All other clients then only read.',
    },
  ],
  lesson: 'redis',
  cites: ['brandur'],
};

// The lock has no TTL and its holder is only slow. An operator takes it for stuck and deletes the key, which does not
// stop the holder.
import { type Choices, code, FOREVER, type Scenario } from '#lib/lock/index.ts';
import { plain, standard } from '../programs/standard.ts';

const brokenLock: Choices = {
  ...plain,
  ttl: FOREVER,
  hold: 40,
  recheck: false,
  faults: [{ kind: 'break', atMost: 1 }],
};

export const brokenByHand: Scenario = standard(brokenLock, {
  id: 'broken-by-hand',
  title: 'A lock that is broken by hand',
  lesson: 'scale',
  point: 'An operator deletes the lock while A is still working, so B gets in and one update is lost.',
  says: { work: code`const next = await slowJob(${'n'});` },
  expect: { 'no-lost-update': 'violated', 'one-believer': 'violated' },
  states: 301,
  script: [
    'A: acquire',
    'B: acquire',
    'deliver A→redis: SET lock A1 NX',
    'deliver B→redis: SET lock B1 NX',
    'deliver redis→A: OK token 1',
    'deliver redis→B: nil',
    'A: read',
    'deliver A→store: read (token 1)',
    'deliver store→A: value 0',
    'A: work',
    'timer B: ask again',
    'deliver B→redis: SET lock B1 NX',
    'deliver redis→B: nil',
    'timer B: ask again',
    'break the lock by hand',
    'deliver B→redis: SET lock B1 NX',
    'deliver redis→B: OK token 2',
    'B: read',
    'deliver B→store: read (token 2)',
    'deliver store→B: value 0',
    'B: work',
    'A: write',
    'deliver A→store: write 1 (token 1)',
    'deliver store→A: written 1',
    'A: release',
    'deliver A→redis: DELEX lock IFEQ A1',
    'deliver redis→A: deleted 0',
    'B: write',
    'deliver B→store: write 1 (token 2)',
  ],
});

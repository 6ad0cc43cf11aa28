// The answers that led to an outcome in the first release and can now lead to more questions.

import type { OldLink } from '#lib/wizard/tree.ts';
import { canRefuse } from './questions.ts';

const harmful = { refuse: ['no'], harm: ['wrong'] };
const inOneDatabase = { ...harmful, guarded: ['rows'], scope: ['one'] };

export const oldLinks: readonly OldLink[] = [
  { when: { refuse: ['condition'], guarded: ['rows'], crowd: ['few', 'flood'] } },
  { when: { refuse: ['unique'], guarded: ['rows'] } },
  { when: { refuse: canRefuse, guarded: ['file', 'counter'] } },
  { when: { refuse: canRefuse, guarded: ['role'], run: ['kubernetes'] } },
  { when: { refuse: ['no'], harm: ['nothing'] }, assume: { guarded: 'file' } },
  {
    when: { refuse: ['no'], harm: ['waste'], guarded: ['rows', 'external', 'file'], run: ['sql'] },
    assume: { hold: 'work' },
  },
  { when: { ...inOneDatabase, regions: ['global', 'many'] } },
  { when: { ...inOneDatabase, regions: ['one'], hold: ['think'] } },
  { when: { ...harmful, guarded: ['rows'], scope: ['outside'], wait: ['now', 'later'] } },
  { when: { ...harmful, guarded: ['file'], check: ['no'] } },
  {
    when: {
      ...harmful,
      guarded: ['file', 'role'],
      check: ['yes'],
      run: ['kubernetes', 'sql', 'redis', 'etcd', 'zookeeper', 'spanner', 'other'],
    },
  },
  { when: { ...harmful, guarded: ['counter'] }, assume: { count: 'balance' } },
];

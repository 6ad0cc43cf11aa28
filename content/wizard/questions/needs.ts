// The first screen: the five rows of the decision framework, and the questions that only they ask. A row reaches its
// result within two more questions. Its choices stand for answers to the general questions, so both ways give the same
// advice. Only what the learner has just said may be implied. Everything else is assumed, and so drawn in the path.
import type { Answers, Opening, WizardQuestion } from '#lib/wizard/tree.ts';
import { regions } from './rows.ts';

export const opening: Opening = { question: 'need', other: 'other', assumes: { claims: 'one', cause: 'order' } };

export const need: WizardQuestion = {
  id: opening.question,
  isComplete: true,
  text: 'What do you need?',
  why: 'Pick the closest case. You end with a sentence to say in the interview.',
  choices: [
    {
      id: 'best-effort',
      label: 'Fast, best-effort',
      hint: 'Deduplication, cron jobs',
      short: 'Fast, best-effort',
      implies: { harm: 'waste' },
      assumes: { run: 'redis' },
    },
    {
      id: 'correctness',
      label: 'Correctness-critical',
      hint: 'Payments, inventory, one leader',
      short: 'Correctness-critical',
      implies: { harm: 'wrong' },
      assumes: { regions: 'one', crowd: 'few', wait: 'now' },
    },
    {
      id: 'database',
      label: 'Already have a database, low scale',
      hint: 'PostgreSQL or MySQL, and no new service',
      short: 'Already have a database',
      implies: { harm: 'wrong' },
      assumes: { regions: 'one', crowd: 'few', wait: 'now' },
    },
    {
      id: 'regions',
      label: 'Multi-region',
      hint: 'Europe and America use the same data',
      short: 'Multi-region',
      implies: { harm: 'wrong' },
      assumes: { scope: 'one', hold: 'moment', crowd: 'few' },
    },
    {
      id: 'kubernetes',
      label: 'Kubernetes-native',
      hint: 'Several pods, and only one may act',
      short: 'Kubernetes-native',
      implies: { run: 'kubernetes' },
    },
    {
      id: opening.other,
      label: 'Something else',
      hint: 'Rate limits, queues, caches, files, deployments',
      short: 'Something else',
    },
  ],
};

const readThenWrite: Answers = { guarded: 'rows', conflict: 'no' };
const oneItem: Answers = { guarded: 'rows', conflict: 'condition' };

export const work: WizardQuestion = {
  id: 'work',
  text: 'What should run only once?',
  why: 'A best-effort lock makes duplicates rare. It does not rule them out.',
  when: [{ need: ['best-effort'] }],
  choices: [
    {
      id: 'cron',
      label: 'A cron job',
      hint: 'Every server starts it at 02:00',
      short: 'A cron job',
      implies: { guarded: 'job' },
    },
    {
      id: 'call',
      label: 'A costly call or computation',
      hint: 'Two requests start the same report or crawl',
      short: 'A costly call',
    },
    {
      id: 'message',
      label: 'The handler of a message',
      hint: 'A queue or a webhook delivers it twice',
      short: 'A repeated message',
    },
  ],
};

export const rerun: WizardQuestion = {
  id: 'rerun',
  text: 'What would a second run do?',
  why: 'Best-effort is enough only if a repeat is harmless. Otherwise the place of the effect decides what can stop it.',
  when: [{ work: ['call', 'message'] }],
  choices: [
    {
      id: 'same',
      label: 'Only waste work',
      hint: 'It fetches or computes the same result again',
      short: 'A second run is harmless',
      implies: { guarded: 'external', twice: 'same' },
    },
    {
      id: 'rows',
      label: 'Change your database again',
      hint: 'A second row, or points added twice',
      short: 'It changes your database',
      implies: { guarded: 'rows', harm: 'wrong', conflict: 'repeat' },
    },
    {
      id: 'send',
      label: 'Send an e-mail again, or repeat another call',
      hint: 'The mail server or API acts on every call',
      short: 'It sends or calls, with no key',
      implies: { guarded: 'external', harm: 'wrong', key: 'no', wait: 'now' },
    },
    {
      id: 'key',
      label: 'Repeat a call that takes an idempotency key',
      hint: 'The service recognises a retry by an id that you send',
      short: 'It calls a service that takes a key',
      implies: { guarded: 'external', harm: 'wrong', key: 'yes' },
    },
  ],
};

export const risk: WizardQuestion = {
  id: 'risk',
  text: 'What must never happen?',
  why: 'Any lock can expire while its holder still works. So the system that gets the write has to refuse a wrong one.',
  when: [{ need: ['correctness'] }],
  choices: [
    {
      id: 'charge',
      label: 'A customer is charged twice',
      hint: 'You call a payment provider',
      short: 'No double charge',
      implies: { guarded: 'external' },
    },
    {
      id: 'sale',
      label: 'A seat or item is sold twice',
      hint: 'The stock is in your database',
      short: 'No double sale',
      implies: oneItem,
    },
    {
      id: 'transfer',
      label: 'A transfer loses or creates money',
      hint: 'The accounts are in your database',
      short: 'A transfer must add up',
      implies: { ...readThenWrite, row: 'one' },
      assumes: { hold: 'moment' },
    },
    {
      id: 'leaders',
      label: 'Two leaders write at once',
      hint: 'Split brain',
      short: 'No split brain',
      implies: { guarded: 'role' },
      assumes: { run: 'etcd' },
    },
  ],
};

export const action: WizardQuestion = {
  id: 'action',
  text: 'What does a client do?',
  why: 'The database can often refuse the second client by itself.',
  when: [{ need: ['database', 'regions'] }],
  choices: [
    {
      id: 'update',
      label: 'Reads a few rows, decides, then updates them',
      hint: 'A transfer between two accounts',
      short: 'Read, decide, update',
      implies: readThenWrite,
      assumes: { hold: 'moment', row: 'one' },
    },
    {
      id: 'take',
      label: 'Takes something if it is still free',
      hint: 'A seat, the last item',
      short: 'Take it if it is free',
      implies: oneItem,
    },
    {
      id: 'create',
      label: 'Creates a record that may exist once',
      hint: 'A user name',
      short: 'Create it only once',
      implies: { guarded: 'rows', conflict: 'unique' },
      assumes: { hold: 'moment' },
    },
    {
      id: 'claim',
      label: 'Claims the next job',
      hint: 'Workers share a jobs table',
      short: 'Claim the next job',
      implies: { guarded: 'task' },
      assumes: { hold: 'work' },
    },
    {
      id: 'cron',
      when: { need: ['regions'] },
      label: 'Runs a cron job once for all regions',
      hint: 'Every region starts it at 02:00 UTC',
      short: 'One cron job for all regions',
      implies: { guarded: 'job', harm: 'waste' },
      assumes: { run: 'redis' },
    },
    {
      id: 'lead',
      when: { need: ['regions'] },
      label: 'Leads all regions',
      hint: 'One coordinator, with standbys in other regions',
      short: 'One leader for all regions',
      implies: { guarded: 'role' },
      assumes: { run: 'etcd' },
    },
  ],
};

export const steps: WizardQuestion = {
  id: 'steps',
  text: 'Does anything happen outside the database?',
  why: 'A transaction covers only its own database. A rollback cannot take back a message or a call.',
  when: [{ risk: ['transfer'] }, { need: ['database'], action: ['update'] }],
  choices: [
    {
      id: 'none',
      label: 'No, every step runs in the same database',
      hint: 'The code only runs queries',
      short: 'All in one database',
      implies: { scope: 'one' },
    },
    {
      id: 'message',
      label: 'Yes, a message follows the change',
      hint: 'An event, a job or an e-mail, which may go out a little later',
      short: 'A message follows',
      implies: { harm: 'half', second: 'follows' },
    },
    {
      id: 'call',
      label: 'Yes, another system has to agree',
      hint: 'You call a service or a second database, and it can refuse',
      short: 'Another system must agree',
      implies: { scope: 'outside' },
    },
  ],
};

export const commit: WizardQuestion = {
  id: 'commit',
  isComplete: true,
  text: 'Where does a write commit?',
  why: 'If two regions each check their own copy, both requests can succeed.',
  when: [{ need: ['regions'], action: ['update', 'take', 'create', 'claim'] }],
  choices: [
    {
      id: 'global',
      label: 'Across regions, in one transaction',
      hint: 'Spanner, CockroachDB',
      short: 'Commits span regions',
      implies: { regions: 'global', claims: 'one' },
    },
    {
      id: 'many',
      label: 'In whichever region receives it',
      hint: 'A primary in each region, copied to the others later',
      short: 'Each region commits alone',
      implies: { regions: 'many', claims: 'many' },
    },
    {
      id: 'one',
      label: 'Always in the same region',
      hint: 'The others only have read replicas',
      short: 'One region writes',
      implies: { regions: 'one', claims: 'one' },
    },
  ],
  unsure: regions.unsure,
};

export const workload: WizardQuestion = {
  id: 'workload',
  text: 'What should only one pod do?',
  why: 'Kubernetes can elect a leader and start a job on a schedule. It does not protect your data.',
  when: [{ need: ['kubernetes'] }],
  choices: [
    {
      id: 'operator',
      label: 'Manage objects in the cluster',
      hint: 'An operator or a controller',
      short: 'An operator',
      implies: { guarded: 'role', harm: 'wrong', writes: 'objects' },
      assumes: { check: 'yes' },
    },
    {
      id: 'leader',
      label: 'Lead your own service',
      hint: 'A coordinator with standbys',
      short: 'A leader of your service',
      implies: { guarded: 'role', harm: 'wrong', writes: 'store' },
    },
    {
      id: 'cron',
      label: 'Run a scheduled job',
      hint: 'Every pod has the same timer',
      short: 'A scheduled job',
      implies: { guarded: 'job', harm: 'waste' },
    },
    {
      id: 'sale',
      label: 'Sell a given seat or item',
      hint: 'The stock is in your database',
      short: 'Pods sell the same item',
      implies: { ...oneItem, harm: 'wrong' },
      assumes: { regions: 'one', crowd: 'few' },
    },
  ],
};

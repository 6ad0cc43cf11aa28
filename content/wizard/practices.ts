// Which practice question each outcome opens. The first rule that fits applies. Where the question's facts differ from the learner's case,
// `notes` and `blanks` adapt the answer.

import type { PracticeRule } from '#lib/wizard/tree.ts';

/** The model answer to this question has a lock that only saves work. In the other questions, a second run does harm. */
const savingWork: PracticeRule = {
  question: 'file',
  useCase: 'compacting a table in object storage',
  notes:
    'This only saves work. A conditional put protects the manifest, so a second run wastes time but loses no data.',
  blanks: { fencing: 'not-needed' },
};

export const practices: readonly PracticeRule[] = [
  {
    candidates: ['do-nothing', 'cron-job'],
    question: 'cron',
    useCase: 'a job that is safe to repeat',
    notes: 'For statements, I first make the job idempotent, with a unique record for each customer and date.',
  },
  { candidates: ['unique-run'], question: 'cron', useCase: 'a job scheduled on every instance' },
  { candidates: ['import-once'], question: 'cron', useCase: 'importing each file once' },
  { candidates: ['atomic-counter'], question: 'rate-limit', useCase: 'limiting requests per minute' },
  { candidates: ['idempotency-key'], question: 'payments', useCase: 'a request that may arrive twice' },
  { candidates: ['queue'], when: { crowd: ['single'] }, question: 'booking', useCase: 'one item in heavy demand' },
  {
    candidates: ['state-machine', 'queue', 'shared-refresh'],
    question: 'payments',
    useCase: 'a call to another system',
  },
  { candidates: ['single-flight'], ...savingWork, useCase: 'rebuilding one shared result' },
  { when: { harm: ['waste'] }, ...savingWork },
  {
    candidates: ['conditional-put', 'lock-object', 'versioned-entry'],
    question: 'file',
    useCase: 'updating one shared object',
  },
  { candidates: ['job-claim'], question: 'leader', useCase: 'giving long work one owner' },
  {
    candidates: ['cut-off'],
    question: 'leader',
    useCase: 'electing one leader',
    notes: 'The metadata store is ours, so it can check the token as well.',
    blanks: { fencing: 'seal' },
  },
  { when: { guarded: ['role'] }, question: 'leader', useCase: 'electing one leader' },
  { when: { guarded: ['file'] }, question: 'leader', useCase: 'electing one writer' },
  { when: { guarded: ['counter'] }, question: 'booking', useCase: 'spending from a limited balance' },
  { question: 'booking', useCase: 'booking a seat' },
];

// The settings of the mock interview. Each prompt fits several cases that need different designs, so it must not hint
// at any one of them.
import type { CaseSetting } from '#lib/practice/mock/case.ts';

export const settings: readonly CaseSetting[] = [
  {
    id: 'orders',
    prompt: 'We sell online, and last month some orders went wrong. How would you fix that?',
    questions: ['booking', 'payments'],
  },
  {
    id: 'too-much',
    prompt: 'Our customers sometimes get more than we meant to give. How would you stop that?',
    questions: ['hotel-stay', 'transfer', 'rate-limit'],
  },
  {
    id: 'money',
    prompt: 'Finance says that the money does not add up. How would you fix our system?',
    questions: ['payments', 'transfer'],
  },
  {
    id: 'twice',
    prompt: 'Some of our background work runs twice. What would you do about it?',
    questions: ['cron', 'long-job', 'redis-lock'],
  },
  {
    id: 'in-charge',
    prompt: 'Only one instance of our service should be in charge. How would you design that?',
    questions: ['leader', 'kubernetes-leader'],
  },
  {
    id: 'rebuild',
    prompt: 'Several of our servers rebuild the same thing, and it causes trouble. What would you change?',
    questions: ['file', 'cache-stampede'],
  },
  {
    id: 'crowd',
    prompt: 'At times we get too many requests at once. How would you handle them?',
    questions: ['rate-limit', 'cache-stampede', 'flash-sale'],
  },
  {
    id: 'one-owner',
    prompt: 'Only one server at a time may own a piece of work. What would you build for that?',
    questions: ['lock-service', 'long-job'],
  },
];

import { expect, test } from 'vitest';
import { withShortIds } from './short-ids.ts';

test.each([
  ['SET lock app-1-a3f1c2d4-0b1c-4d2e-8f3a-5b6c7d8e9f01 PX 30', 'SET lock app-1-a3f1…01 PX 30'],
  ['{"owner":"worker_b81d0c77e2a94f6b93d1"}', '{"owner":"worker_b81d…d1"}'],
  ['V1StGXR8_Z5jdHi6B-myT', 'V1St…yT'],
  ['r3Zk+9aQ/x1Lm0Pq7sTuVw==', 'r3Zk…Vw'],
])('%s is shortened', (text, short) => {
  expect(withShortIds(text)).toBe(short);
});

test.each(['lock:order-123-item-456-payment', 'processPaymentLockKeyV2', '17000000000000000000', 'a3f1c2d4'])(
  '%s stays',
  (text) => expect(withShortIds(text)).toBe(text),
);

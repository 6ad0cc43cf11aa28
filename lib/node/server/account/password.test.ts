// Stored passwords. scrypt is slow on purpose, so the tests hash as little as possible.
// @module-tag slow
import { beforeAll, expect, test, vi } from 'vitest';
import { hashPassword, verifyPassword } from './password.ts';

const scrypts = vi.hoisted(() => ({ count: 0 }));
vi.mock('node:crypto', async (original) => {
  const real = await original<typeof import('node:crypto')>();
  return {
    ...real,
    scrypt: (...all: Parameters<typeof real.scrypt>) => {
      scrypts.count += 1;
      return real.scrypt(...all);
    },
  };
});

const password = 'correct horse – Pferd №5';
let stored: string;
beforeAll(async () => {
  stored = await hashPassword(password);
});

test('the right password is accepted, and a wrong one is not, however similar', async () => {
  expect(await verifyPassword(password, stored)).toBe(true);
  expect(await verifyPassword(`${password} `, stored)).toBe(false);
  expect(await verifyPassword('', stored)).toBe(false);
});

test('the same password from another keyboard, with other code points, is accepted', async () => {
  expect(await verifyPassword(password.normalize('NFKD'), stored)).toBe(true);
});

test('the stored text has its parameters and its own salt, and does not contain the password', async () => {
  expect(stored).toMatch(/^scrypt\$32768\$8\$3\$[\w-]{22}\$[\w-]{43}$/);
  expect(await hashPassword(password)).not.toBe(stored);
  expect(stored).not.toContain('horse');
});

test('without a stored password the answer is no, after the same amount of work', async () => {
  const before = scrypts.count;
  expect(await verifyPassword(password, null)).toBe(false);
  expect(scrypts.count).toBe(before + 1);
});

test('no password matches the dummy hash', async () => {
  expect(await verifyPassword('', null)).toBe(false);
});

test('no password matches a malformed hash, and nothing throws', async () => {
  for (const odd of ['', 'scrypt', 'bcrypt$1$2$3$c2FsdA$a2V5', 'scrypt$32768$8$3$$', password]) {
    expect(await verifyPassword(password, odd)).toBe(false);
  }
});

test('a hash with weaker parameters from an older version still works', async () => {
  const { scryptSync } = await import('node:crypto');
  const salt = Buffer.alloc(16, 7);
  const key = scryptSync('old password', salt, 32, { N: 1024, r: 8, p: 1 });
  const old = ['scrypt', 1024, 8, 1, salt.toString('base64url'), key.toString('base64url')].join('$');
  expect(await verifyPassword('old password', old)).toBe(true);
  expect(await verifyPassword('new password', old)).toBe(false);
});

test('passwords are hashed one at a time', async () => {
  const before = scrypts.count;
  const checks = [verifyPassword('one', stored), verifyPassword('two', stored)];
  await new Promise(setImmediate);
  expect(scrypts.count).toBe(before + 1);
  expect(await Promise.all(checks)).toEqual([false, false]);
});

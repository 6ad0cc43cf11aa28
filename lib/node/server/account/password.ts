// Passwords, hashed with Node's scrypt. The stored text includes the parameters, so they can be raised later without
// locking anyone out.
import 'server-only';
import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto';
import { makeMutex } from '#lib/node/mutex.ts';
import { perProcess } from '#lib/node/per-process.ts';

/**
 * N = 2^15, r = 8, p = 3: one of the settings for scrypt in OWASP's password storage cheat sheet; 32 MB for each try.
 */
const cost = { N: 2 ** 15, r: 8, p: 3 };
const keyBytes = 32;

type Cost = typeof cost;

const inTurn = perProcess('hashing', makeMutex);

/** One at a time, so that many sign-ins leave a core, and the threads that read files, to the learners. */
function derive(password: string, salt: Buffer, { N, r, p }: Cost): Promise<Buffer> {
  const hash = (): Promise<Buffer> =>
    new Promise((resolve, reject) => {
      scrypt(password.normalize('NFKC'), salt, keyBytes, { N, r, p, maxmem: 256 * N * r }, (error, key) =>
        error ? reject(error) : resolve(key),
      );
    });
  return inTurn(hash);
}

const storedText = (salt: Buffer, key: Buffer): string =>
  ['scrypt', cost.N, cost.r, cost.p, salt.toString('base64url'), key.toString('base64url')].join('$');

export async function hashPassword(password: string): Promise<string> {
  const salt = randomBytes(16);
  return storedText(salt, await derive(password, salt, cost));
}

const dummyHash = storedText(Buffer.alloc(16), Buffer.alloc(keyBytes));

/** Without a stored hash it takes the same time and fails, so that timing does not show which e-mails exist. */
export async function verifyPassword(password: string, stored: string | null): Promise<boolean> {
  const [scheme, N, r, p, salt, key] = (stored ?? dummyHash).split('$');
  if (scheme !== 'scrypt' || !salt || !key) return false;
  const expected = Buffer.from(key, 'base64url');
  const actual = await derive(password, Buffer.from(salt, 'base64url'), { N: Number(N), r: Number(r), p: Number(p) });
  return expected.length === actual.length && timingSafeEqual(expected, actual) && stored !== null;
}

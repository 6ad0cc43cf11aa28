// Makes scrypt quick for tests that sign up or in. account/password.test.ts and e2e/released use its real cost.
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';

const { scrypt } = crypto;
/** @type {(text: string, salt: Buffer, bytes: number, cost: object, done: () => void) => void} */
const quick = (text, salt, bytes, cost, done) => scrypt(text, salt, bytes, { ...cost, N: 16 }, done);
Object.assign(crypto, { scrypt: quick });
syncBuiltinESMExports();

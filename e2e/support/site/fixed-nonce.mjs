// Loaded before a site of the tests: all its pages get the same nonce. Chromium keeps a compiled script only for one
// nonce, so it would compile React again for each page. operation/next.e2e.ts checks that a real site has new ones.
import crypto from 'node:crypto';
import { subscribe } from 'node:diagnostics_channel';
import { syncBuiltinESMExports } from 'node:module';

const { randomBytes } = crypto;
// The front draws the nonce as soon as a request arrives. Salts and tokens are drawn later, and stay random.
let isArriving = false;
subscribe('http.server.request.start', () => {
  isArriving = true;
  process.nextTick(() => {
    isArriving = false;
  });
});
/** @type {(size: number, ...rest: []) => Buffer} */
const draw = (size, ...rest) => (isArriving && rest.length === 0 ? Buffer.alloc(size) : randomBytes(size, ...rest));
Object.assign(crypto, { randomBytes: draw });
syncBuiltinESMExports();

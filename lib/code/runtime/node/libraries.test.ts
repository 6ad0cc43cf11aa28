// @module-tag slow
import { expect, test } from 'vitest';
import { inNode, inSandbox } from './run.fixture.ts';

test('a Buffer overrides the methods of the frozen typed arrays', async () => {
  const body = `const bytes = Buffer.alloc(6).fill('ab'); bytes.slice(1).writeUInt16BE(258);
    log(bytes.indexOf('ab'), bytes.includes('b'), bytes.subarray(1).toString('hex'), String(new Uint8Array(2)));`;
  expect(inSandbox(body)).toEqual([await inNode(body)]);
});

test('no process changes the settings of a package for another', () => {
  const body = `const one = new (require('events'))(); log(one.getMaxListeners(), Buffer.poolSize);
    one.constructor.defaultMaxListeners = 1; await failure(() => { Buffer.poolSize = 1; });
    for (let i = 0; i < 12; i += 1) one.on('a', log);`;
  const [first, second] = inSandbox(body, 'AB');
  expect(second).toEqual(first);
});

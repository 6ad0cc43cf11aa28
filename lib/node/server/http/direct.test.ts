import { once } from 'node:events';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { answerDirectly } from './direct.ts';
import { maxBytesAtOnce } from './send-body.ts';

let answer: object | null;
const server = http.createServer((request, response) => {
  void answerDirectly(async () => answer, request, response, { address: '' });
});
beforeAll(async () => void (await once(server.listen(0, '127.0.0.1'), 'listening')));
afterAll(() => void server.close());

async function get(given: object | null, encoding = 'gzip') {
  answer = given;
  const { port } = server.address() as AddressInfo;
  const request = http.get({ host: '127.0.0.1', port, agent: false, headers: { 'accept-encoding': encoding } });
  const response: http.IncomingMessage = (await once(request, 'response'))[0];
  const { statusCode: status, headers } = response;
  const body = await buffer(response);
  return { status, headers, text: String(headers['content-encoding'] ? gunzipSync(body) : body) };
}

test('a value, null and a refusal are JSON that no cache may keep', async () => {
  const headers = { 'cache-control': 'private, no-store', 'content-type': 'application/json' };
  expect(await get({ due: 3 })).toMatchObject({ status: 200, headers, text: '{"due":3}' });
  expect(await get(null)).toMatchObject({ status: 200, headers, text: 'null' });
  expect(await get(Response.json('no', { status: 400 }))).toMatchObject({ status: 400, headers, text: '"no"' });
});

test('a browser that has the body gets 304', async () => {
  expect(await get({ etag: '"a"', parts: null })).toMatchObject({ status: 304, headers: { etag: '"a"' }, text: '' });
});

const start = Buffer.from('“shared” '.repeat(500));

test.each([0, 10, 2000, maxBytesAtOnce])(
  'parts arrive whole, with %i more bytes after a shared start',
  async (bytes) => {
    const parts = [start, Buffer.alloc(bytes, 'own'), Buffer.from('é')];
    for (const encoding of ['gzip', 'identity']) {
      const { headers, text } = await get({ etag: '"a"', parts }, encoding);
      expect([headers['content-encoding'] ?? 'identity', text === parts.join('')]).toEqual([encoding, true]);
    }
  },
);

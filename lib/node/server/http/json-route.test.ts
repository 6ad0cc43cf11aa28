import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { withRequest } from '../request/this-request.ts';
import { jsonRoute } from './json-route.ts';

async function get(given: object | null, known = '') {
  const request = new Request('http://localhost', { headers: { 'if-none-match': known } });
  const response = await jsonRoute(async () => given)(request);
  const headers = Object.fromEntries(response.headers);
  return { status: response.status, headers, text: await response.text() };
}

test('a failure asks the browser to try later, and is logged unless the visitor has reached a limit', async () => {
  const fail = () => get(Promise.reject(new Error('failed')));
  const text = '{"kind":"try-later"}';
  expect(await withRequest({ address: '::1', isLimited: true }, fail)).toMatchObject({ status: 429, text });
  expect(await fail()).toMatchObject({ status: 503, text });
  expect(vi.mocked(console.error).mock.calls.splice(0)).toHaveLength(1);
});

test('a value, null and a refusal are JSON that no cache may keep', async () => {
  const headers = { 'cache-control': 'private, no-store', 'content-type': 'application/json' };
  expect(await get({ due: 3 })).toMatchObject({ status: 200, headers, text: '{"due":3}' });
  expect(await get(null)).toMatchObject({ status: 200, headers, text: 'null' });
  expect(await get(Response.json('no', { status: 400 }))).toMatchObject({ status: 400, headers, text: '"no"' });
});

test('a browser that has the body gets 304, and any change is sent', async () => {
  const { etag } = (await get({ notes: 'ab' })).headers;
  expect(await get({ notes: 'ab' }, etag)).toMatchObject({ status: 304, headers: { etag }, text: '' });
  expect(await get({ notes: 'ba' }, etag)).toMatchObject({ status: 200, text: '{"notes":"ba"}' });
});

test('any value arrives as JSON.stringify writes it', async () => {
  const values = fc.dictionary(
    fc.string(),
    fc.oneof(fc.jsonValue({ stringUnit: 'binary' }), fc.constant(undefined), fc.date()),
  );
  await fc.assert(
    fc.property(values, async (value) => void expect((await get(value)).text).toBe(JSON.stringify(value))),
    { numRuns: 30 },
  );
});

test('a value of several chunks arrives whole', async () => {
  const value = Array.from({ length: 50_000 }, (_, at) => `“${at}” 🔒`);
  expect((await get(value)).text === JSON.stringify(value)).toBe(true);
});

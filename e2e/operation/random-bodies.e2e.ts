// Every server action and every route that takes a body gets random ones over HTTP, as a visitor and as a user.
// None fails on the server's side, shows another user's data or writes.
import path from 'node:path';
import { expect, test } from '@playwright/test';
import * as fc from 'fast-check';
import { startSite } from '../support/site/own-site.ts';
import { callAction, serverActions } from '../support/site/server-actions.ts';
import { sessionCookie, storeLearner } from '../support/site/stored-learner.ts';
import { newFolder, postRoutes, rowsIn } from './client.ts';

const secret = 'zebra crossing';

const key = fc.constantFrom(
  'id',
  'viewerId',
  'cardId',
  'operations',
  'kind',
  'email',
  'text',
  '0',
  '1_email',
  '__proto__',
);
const value = fc.oneof(
  fc.jsonValue({ maxDepth: 2 }),
  fc.constantFrom('$1', '$@1', '$K1', '$undefined', 'visitor', '\0'),
);
const fields = fc.array(fc.tuple(key, value), { maxLength: 4 });

function formOf(entries: readonly (readonly [string, unknown])[]): FormData {
  const form = new FormData();
  for (const [name, one] of entries) form.append(name, JSON.stringify(one));
  return form;
}

const object = fields.map((entries) => Object.fromEntries(entries));
const body: fc.Arbitrary<BodyInit> = fc.oneof(
  fc.uint8Array().map((bytes) => Buffer.from(bytes)),
  fc.oneof(value, object).map((one) => JSON.stringify(one)),
  { weight: 3, arbitrary: fc.array(fc.oneof(value, object), { maxLength: 2 }).map((inputs) => JSON.stringify(inputs)) },
  fields.map(formOf),
);

test('random bodies get no 500 and no foreign data, and write nothing', async () => {
  test.setTimeout(400_000);
  const site = await startSite(path.join(newFolder('site'), 'site.db'));
  try {
    await storeLearner(site.file, { Note: [{ about: 'lesson:fencing', text: secret, changedAt: new Date() }] });
    const { token } = await storeLearner(site.file, {});
    const before = rowsIn(site.file);
    type Send = (one: BodyInit, headers: Record<string, string>) => Promise<Response>;
    type Target = [name: string, send: Send, numRuns: number];
    const targets = [
      // Next decodes the bodies of all actions alike, and app/actions.test.ts gives each one random values.
      ...serverActions().map(
        (action): Target => [action.name, (one, headers) => callAction(site.address, action, one, headers), 12],
      ),
      // An import starts a process for each file, and lib/node/anki has its own fuzzing.
      ...postRoutes.map(
        (route): Target => [
          route,
          (one, headers) =>
            fetch(`${site.address}/api/${route}${route === 'import' ? '?unknown' : ''}`, {
              method: 'POST',
              body: one,
              headers,
              redirect: 'manual',
            }),
          60,
        ],
      ),
    ];
    expect(targets.length).toBeGreaterThan(20);
    const faults: string[] = [];
    const sendAll = async ([name, send, numRuns]: Target, seed: number) => {
      for (const [at, one] of (await fc.sample(body, { seed, numRuns })).entries()) {
        const response = await send(one, at % 2 ? { cookie: `${sessionCookie}=${token}` } : {});
        const isLeak = (await response.text()).includes(secret);
        if (response.status >= 500 || isLeak) faults.push(`${name} answers ${response.status} to ${one}`);
      }
    };
    await Promise.all(targets.map(sendAll));
    expect(faults).toEqual([]);
    expect(rowsIn(site.file)).toEqual(before);
  } finally {
    await site.stop();
  }
});

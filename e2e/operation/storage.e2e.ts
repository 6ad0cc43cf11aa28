// A running site whose database is locked or whose disk is full.

import { existsSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '@playwright/test';
import Sqlite from 'better-sqlite3';
import { needs, programPath } from '../support/programs.ts';
import { node, type OwnSite, startSite } from '../support/site/own-site.ts';
import { actionNamed, callAction } from '../support/site/server-actions.ts';
import { cookiesOf, grade, newFolder, rowsIn } from './client.ts';

let site: OwnSite;
test.afterEach(() => site.stop());

const health = async (): Promise<number> => (await fetch(`${site.address}/api/health`)).status;

test('locked for seconds, saves wait, reading goes on, and the health check says no', async () => {
  site = await startSite(path.join(newFolder('site'), 'site.db'));
  const cookie = cookiesOf(await grade(site.address));
  const other = new Sqlite(site.file).exec('BEGIN IMMEDIATE');
  const text = 'I use one update that takes the seat only if it is still free, and check how many rows changed.';
  const answer = { id: crypto.randomUUID(), questionId: 'booking', text, seconds: 1 };
  const saves = [
    grade(site.address, { cookie }),
    callAction(site.address, actionNamed('saveAnswer'), JSON.stringify([answer]), { cookie }),
  ];
  // It waits for three seconds itself.
  expect(await health()).toBe(503);
  expect(await (await fetch(`${site.address}/api/me`, { headers: { cookie } })).json()).toMatchObject({ read: [] });
  other.exec('COMMIT').close();
  for (const one of await Promise.all(saves)) expect(await one.text()).toContain('"saved"');
  expect(await health()).toBe(200);
  expect(await site.stop('SIGINT')).toBe(0);
  expect(existsSync(`${site.file}-wal`), 'the log is gone after a stop').toBe(false);
  expect(rowsIn(site.file)).toMatchObject({ ReviewLog: { length: 2 }, Attempt: { length: 1 } });
});

test(
  'when the disk takes no more, a grade is refused, the health check says no, and the log says why',
  needs('bash'),
  async () => {
    // No file may grow past 2 MB, which the write-ahead log soon reaches.
    const launcher = [programPath('bash'), '-c', 'ulimit -f 2048; exec "$0" "$@"', ...node];
    site = await startSite(path.join(newFolder('site'), 'site.db'), { launcher });
    let answer = await grade(site.address);
    const cookie = cookiesOf(answer);
    let saved = 0;
    for (; answer.ok && saved < 500; saved += 1) answer = await grade(site.address, { cookie });
    expect([answer.status, await health()]).toEqual([503, 503]);
    expect(site.log()).toContain('fencepost: The disk refuses');
    expect(site.log()).not.toContain('    at ');
    await site.stop();
    expect(rowsIn(site.file).ReviewLog).toHaveLength(saved);
  },
);

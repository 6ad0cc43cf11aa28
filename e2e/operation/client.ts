// A client without a browser, for tests that need to choose its cookies and headers.
import { randomUUID } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { test } from '@playwright/test';
import Sqlite from 'better-sqlite3';

/** The routes below /api that take a POST. */
export const postRoutes = [
  ...['reviews', 'guest', 'phone', 'sign-out', 'notes', 'misses', 'model', 'media', 'import'],
  ...['signout', 'callback/credentials', '_log'].map((name) => `auth/${name}`),
];

export function newFolder(name: string): string {
  const folder = test.info().outputPath(name);
  mkdirSync(folder, { recursive: true });
  return folder;
}

/** A first grade, as a visitor or as the user of the cookie. */
export function grade(
  site: string,
  headers: Record<string, string> = {},
  cardId = 'fencing-who-checks',
): Promise<Response> {
  const operations = [{ kind: 'grade', grade: 3, cardId, seenVersion: 0, waited: true, reviewId: randomUUID() }];
  return fetch(`${site}/api/reviews`, {
    method: 'POST',
    headers,
    body: JSON.stringify({ viewerId: 'visitor', operations }),
  });
}

export const cookiesOf = ({ headers }: Response): string =>
  headers
    .getSetCookie()
    .map((line) => line.split(';')[0])
    .join('; ');

/** Every row of every table. */
export function rowsIn(file: string): Record<string, unknown[]> {
  const db = new Sqlite(file);
  const tables = db.prepare("SELECT name FROM sqlite_master WHERE type = 'table'").pluck().all() as string[];
  const rows = Object.fromEntries(tables.map((table) => [table, db.prepare(`SELECT * FROM "${table}"`).all()]));
  db.close();
  return rows;
}

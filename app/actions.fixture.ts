// Finds the server actions by reading the folders, so that tests cover new ones too. The outbox's savers count as
// actions.
import { randomUUID } from 'node:crypto';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { saversFor } from '#lib/node/server/sync/work.ts';
import { namesUnder } from '#lib/testing/paths.fixture.ts';

export type Action = (...inputs: unknown[]) => Promise<unknown>;

const here = import.meta.dirname;
const files = namesUnder(here).filter((file) => /(^|-)actions\.ts$/.test(path.basename(file)));

export const allActions: { readonly file: string; readonly name: string; readonly run: Action }[] = [];
for (const file of files) {
  for (const [name, run] of Object.entries<Action>(await import(pathToFileURL(path.join(here, file)).href)))
    allActions.push({ file, name, run });
}
for (const name of Object.keys(saversFor('', 0, false))) {
  const run: Action = (input) => saversFor(randomUUID(), Date.now(), false)[name](input);
  allActions.push({ file: 'outbox', name, run });
}

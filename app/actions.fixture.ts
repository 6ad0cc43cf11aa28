// Finds the server actions by reading the folders, so that tests cover new ones too.
import { readdirSync } from 'node:fs';
import path from 'node:path';

export type Action = (...inputs: unknown[]) => Promise<unknown>;

const here = import.meta.dirname;
const files = readdirSync(here, { recursive: true, encoding: 'utf8' }).filter((file) =>
  /(^|-)actions\.ts$/.test(path.basename(file)),
);

export const allActions: { readonly file: string; readonly name: string; readonly run: Action }[] = [];
for (const file of files) {
  for (const [name, run] of Object.entries<Action>(await import(path.join(here, file))))
    allActions.push({ file, name, run });
}

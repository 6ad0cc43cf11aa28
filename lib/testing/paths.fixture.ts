// Paths and links that are the same on every system, so that a test can compare them with a text.
import { readdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';

export const withSlashes = (text: string): string => text.replaceAll(path.sep, '/');

export const pathFrom = (folder: string, file: string): string => withSlashes(path.relative(folder, file));

/** All files and folders below this one, as paths from it. */
export const namesUnder = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(withSlashes);

/** On Windows, only a junction can be made without an administrator's rights. Other systems ignore the type. */
export const linkFolder = (target: string, link: string): void => symlinkSync(target, link, 'junction');

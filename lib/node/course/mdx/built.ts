// The course as the build has read it. Checking its files, drawing its cards and training the mock's classifier take
// seconds, and give the same result at every start.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { perProcess } from '#lib/node/per-process.ts';

/** The values of one file may share objects. A file is read when the first of them is needed. */
type BuiltFile = 'home' | 'lessons' | 'practice' | 'topics';
type Values = Readonly<Record<string, unknown>>;

const pathOf = (file: BuiltFile): string =>
  path.join(/* turbopackIgnore: true */ process.cwd(), 'dist', 'trees', `${file}.bin`);

export function writeBuilt(file: BuiltFile, values: Values): void {
  mkdirSync(path.dirname(pathOf(file)), { recursive: true });
  writeFileSync(pathOf(file), serialize(values));
}

const slot = perProcess<{ isServed?: true }>('built-course', () => ({}));

/** Only a built site may call it. The build itself, the commands and the tests read the course's own files. */
export function serveBuiltCourse(): void {
  slot.isServed = true;
}

export const servesBuiltCourse = (): boolean => slot.isServed === true;

/** Undefined unless this process serves a built site. */
export function builtValue<Value>(file: BuiltFile, name: string): Value | undefined {
  if (!slot.isServed) return undefined;
  return perProcess<Values>(`built-${file}`, () => deserialize(readFileSync(pathOf(file))))[name] as Value | undefined;
}

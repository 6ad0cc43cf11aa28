// Reads the settings that name the language model again while the site runs, so that a new model needs no restart.
import fs from 'node:fs';
import { perProcess } from '#lib/node/per-process.ts';
import { parseEnvFile } from './env-file.ts';
import { type Environment, env, parseEnvironment } from './schema.ts';

const names = ['LLM_BASE_URL', 'LLM_MODEL', 'LLM_API_KEY', 'LLM_TIMEOUT_SECONDS'] as const;

export type ModelSettings = Pick<Environment, (typeof names)[number]>;

type Values = Readonly<Record<string, string | undefined>>;

/** `given` is the environment without the values of the files. It goes first, and then each file in turn. */
export type SettingSources = { readonly given: Values; readonly files: readonly string[] };

const slot = perProcess<{ sources?: SettingSources }>('model-settings', () => ({}));

export function setModelSources(sources: SettingSources): void {
  slot.sources = sources;
}

function valuesIn(file: string): Values {
  const lines = fs.existsSync(file) ? parseEnvFile(fs.readFileSync(file)) : [];
  return Object.fromEntries(lines.map(({ name, value }) => [name.toUpperCase(), value ?? undefined]));
}

/** Null while a file cannot be read or has a wrong value. `check-model` says what is wrong. */
export function currentModelSettings(): ModelSettings | null {
  if (!slot.sources) return env();
  try {
    const all = [slot.sources.given, ...slot.sources.files.map(valuesIn)];
    return parseEnvironment(Object.fromEntries(names.map((name) => [name, all.find((one) => name in one)?.[name]])));
  } catch {
    return null;
  }
}

// Every outside program that a test needs. A test that names a missing one in `needs` is skipped, and fails in CI.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { browserPlaces } from './browser-places.ts';

type Program = {
  /** The packages that bring it. */
  readonly debian?: string;
  /** How to get it without Debian. */
  readonly advice?: string;
  /** Where it may be, best first. Without this, it is looked for by its name. */
  readonly places?: () => Iterable<string>;
  readonly works?: (file: string) => boolean;
};

const isWindows = process.platform === 'win32';

const inPath = (name: string): string[] =>
  [...(process.env.PATH ?? '').split(path.delimiter), '/usr/sbin'].map((folder) =>
    path.join(folder, isWindows ? `${name}.exe` : name),
  );

/** `rest` in each folder of `parent`, the highest version first. */
const inEach = (parent: string, rest: string): string[] =>
  (existsSync(parent) ? readdirSync(parent) : [])
    .sort((one, other) => other.localeCompare(one, 'en', { numeric: true }))
    .map((name) => path.join(parent, name, rest));

const ofPostgres = (name: string): Program => ({
  debian: 'postgresql',
  places: () => [...inPath(name), ...inEach('/usr/lib/postgresql', `bin/${name}`)],
});

export const programs = {
  redis: { debian: 'redis-server', places: () => inPath('redis-server') },
  etcd: { debian: 'etcd-server' },
  java: { debian: 'default-jre-headless' },
  zookeeper: { debian: 'libzookeeper-java', places: () => ['/usr/share/java/zookeeper.jar'] },
  postgres: ofPostgres('postgres'),
  initdb: ofPostgres('initdb'),
  pgbouncer: { debian: 'pgbouncer' },
  spin: { debian: 'spin' },
  gcc: { debian: 'gcc' },
  nginx: { debian: 'nginx' },
  caddy: { debian: 'caddy' },
  certutil: { debian: 'libnss3-tools' },
  openssl: { debian: 'openssl' },
  git: { debian: 'git' },
  bash: { debian: 'bash' },
  python: { debian: 'python3', places: () => inPath('python3') },
  // The path is that of a Python which can import it.
  mnemosyne: {
    debian: 'mnemosyne',
    places: () => inPath('python3'),
    works: (python) => spawnSync(python, ['-c', 'import mnemosyne']).status === 0,
  },
  chromium: {
    debian: 'chromium-headless-shell',
    advice: 'Install Chrome or Edge, or run: npx playwright install chromium',
    places: browserPlaces,
  },
  WebKitWebDriver: { debian: 'webkit2gtk-driver' },
  MiniBrowser: { debian: 'webkit2gtk-driver', places: () => inEach('/usr/lib', 'webkit2gtk-4.1/MiniBrowser') },
  Xvfb: { debian: 'xvfb' },
  ollama: { advice: 'Get it from ollama.com or conda-forge.' },
  smollm2: {
    advice: 'Download it as .ci/run does, and set SMOLLM2_FOLDER.',
    places: () => [process.env.SMOLLM2_FOLDER ?? ''],
  },
} satisfies Record<string, Program>;

export type ProgramName = keyof typeof programs;

/** A server that takes two programs is asked for by one name. */
const companions: Partial<Record<ProgramName, ProgramName>> = {
  postgres: 'initdb',
  zookeeper: 'java',
  spin: 'gcc',
  ollama: 'smollm2',
  WebKitWebDriver: 'MiniBrowser',
};

export function findProgram(name: ProgramName): string | undefined {
  const { places = () => inPath(name), works = () => true }: Program = programs[name];
  for (const file of places()) if (existsSync(file) && works(file)) return file;
  return undefined;
}

export function adviceOn(name: ProgramName, platform: string = process.platform): string {
  const { debian, advice }: Program = programs[name];
  if (debian && platform === 'linux') return `On Debian: apt-get install ${debian}`;
  return advice ?? `Its tests need what Debian calls ${debian}, and have only been run on Linux.`;
}

/** A line for each package that is missing, with the way to install it. */
export function missingPrograms(...names: readonly ProgramName[]): string[] {
  const missing = names.flatMap((name) => [name, companions[name] ?? name]).filter((name) => !findProgram(name));
  return missing
    .filter((name, at) => missing.findIndex((other) => adviceOn(other) === adviceOn(name)) === at)
    .map((name) => `${name} is not installed. ${adviceOn(name)}`);
}

/** What to start. It throws if the program is missing, which is how a test fails in CI. */
export function programPath(name: ProgramName): string {
  const file = findProgram(name);
  if (!file) throw new Error(missingPrograms(name).join('\n'));
  return file;
}

/** Vitest reads `skip` and `meta`, and Playwright reads `annotation`. Both put the reason into their reports. */
type TestOptions = {
  readonly skip?: true;
  readonly meta?: { readonly whySkipped: string };
  readonly annotation?: { readonly type: 'skip'; readonly description: string };
};

const skipped = (reason: string): TestOptions => ({
  skip: true,
  meta: { whySkipped: reason },
  annotation: { type: 'skip', description: reason },
});

/** Options for `test` or `describe`, in Vitest and in Playwright: `test('a claim', needs('caddy'), …)`. */
export function needs(...names: readonly ProgramName[]): TestOptions {
  const missing = process.env.CI ? [] : missingPrograms(...names);
  return missing.length > 0 ? skipped(missing.join('\n')) : {};
}

/** For a test of something that Windows lacks: `test('a claim', needsUnix('file modes'), …)`. */
export const needsUnix = (feature: string): TestOptions => (isWindows ? skipped(`Windows has no ${feature}.`) : {});

/** `needs` for a whole file of Playwright: `test.skip(...lacks('postgres'))`. */
export function lacks(...names: readonly ProgramName[]): [isSkipped: boolean, reason: string] {
  const { skip = false, meta } = needs(...names);
  return [skip, meta?.whySkipped ?? ''];
}

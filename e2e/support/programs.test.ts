import { expect, test } from 'vitest';
import { pathFrom } from '#lib/testing/paths.fixture.ts';
import { isTest, read, root, sources } from '#lib/testing/sources.fixture.ts';
import { adviceOn, needsUnix, programs } from './programs.ts';

/** Node brings npm and npx, and every Unix has the others. */
const everywhere = ['node', 'npm', 'npx', 'sh', 'id'];

/** The programs that a file starts by their name or path, and the helper's programs that it looks for by itself. */
function namedPrograms(text: string): string[] {
  const starts =
    /(?<![.\w])(?:spawn|exec|execFile|execute|startProgram|runCommand|runAsUser)(?:Sync)?\(\s*\[?\s*['`]([\w./-]+)/g;
  const fields = /\b(?:command: |launcher(?::| =) \[)['`]([\w./-]+)['`]/g;
  const paths = /['`](\/usr\/(?:s?bin|lib|share)\/[\w./-]+)/g;
  const startsSome = /child_process|startProgram|startServer|startSite/.test(text);
  const names = startsSome ? [starts, fields, paths].flatMap((pattern) => [...text.matchAll(pattern)]) : [];
  return names.map(([, name = '']) => name).filter((name) => !everywhere.includes(name));
}

test('a test gets an outside program only from e2e/support/programs.ts', () => {
  const wrong = "startProgram(['caddy']); spawnSync(`git log`); ({ command: 'etcd' }); existsSync('/usr/sbin/nginx')";
  expect(namedPrograms(`${wrong}; spawn('npm'); spawn(programPath('spin'))`)).toEqual([
    'caddy',
    'git',
    'etcd',
    '/usr/sbin/nginx',
  ]);
  const own = ['e2e/support/programs.ts', pathFrom(root, import.meta.filename)];
  const files = sources.filter(
    (file) => (isTest(file) || /^e2e\/(?!bench)|\.config\./.test(file)) && !own.includes(file),
  );
  expect(files.flatMap((file) => namedPrograms(read(file)).map((name) => `${file}: ${name}`))).toEqual([]);
});

test('only Linux is told to use apt', () => {
  expect(adviceOn('chromium', 'linux')).toBe('On Debian: apt-get install chromium-headless-shell');
  for (const platform of ['darwin', 'win32']) {
    expect(adviceOn('chromium', platform)).toContain('Install Chrome or Edge');
    for (const name of Object.keys(programs)) expect(adviceOn(name, platform)).not.toMatch(/apt-get|undefined/);
  }
});

test('only Windows skips a test that needs Unix', () => {
  expect(needsUnix('file modes').skip ?? false).toBe(process.platform === 'win32');
});

test('.ci/run installs every program', () => {
  const words = read('.ci/run')
    .replace(/#.*/g, '')
    .split(/[\s()/"]+/);
  expect(Object.entries(programs).filter(([name, { debian }]) => !words.includes(debian ?? name))).toEqual([]);
});

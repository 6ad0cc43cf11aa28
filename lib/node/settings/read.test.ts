// Where an installed Fencepost finds its settings and its data.
// @module-tag slow
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { expectOneLine, installed, type Result } from '#lib/node/cli/fencepost/command.fixture.ts';
import { userDataFolder } from './read.ts';
import { variables } from './schema.ts';

const { root, newFolder, node, fencepost } = installed();
const urlOf = (file: string): string => pathToFileURL(path.join(root, file)).href;

function settingsIn(folder: string, env: object = {}): Result & { readonly read: Record<string, unknown> } {
  const program = `const { readSettings } = await import(${JSON.stringify(urlOf('lib/node/settings/read.ts'))});
    const settings = readSettings();
    console.log(JSON.stringify({ ...settings, ...process.env, databaseFile: settings.database.file, port: settings.PORT }));`;
  const result = node(
    folder,
    ['--import', urlOf('lib/node/install/typescript.mjs'), '--input-type=module', '-e', program],
    env,
  );
  return { ...result, read: JSON.parse(result.stdout || '{}') };
}

function folderWith(text: string | Buffer, name = '.env'): string {
  const folder = newFolder();
  writeFileSync(path.join(folder, name), text);
  return folder;
}

test.each([
  ['linux', {}, '/home/ada/.local/share/fencepost'],
  ['linux', { XDG_DATA_HOME: '/srv' }, '/srv/fencepost'],
  ['linux', { XDG_DATA_HOME: 'relative' }, '/home/ada/.local/share/fencepost'],
  ['darwin', {}, '/home/ada/Library/Application Support/fencepost'],
  ['win32', { LOCALAPPDATA: '/local' }, '/local/fencepost'],
])('on %s with %j, the data is in %s', (platform, env, folder) => {
  expect(userDataFolder(platform, env, '/home/ada')).toBe(path.normalize(folder));
});

test('empty settings mean the defaults', () => {
  const folder = folderWith('PORT=\nDATABASE_URL=\nNEXTAUTH_SECRET=\nSIGN_UP=\n');
  const databaseFile = path.join(userDataFolder(process.platform, {}, folder), 'fencepost.db');
  expect(settingsIn(folder)).toMatchObject({ stderr: '', read: { port: 3000, databaseFile } });
});

test.each([
  ['with a byte-order mark', Buffer.from('\uFEFFDATABASE_URL=file:mine.db\r\nPORT=4555\r\n')],
  ['in UTF-16', Buffer.from('\uFEFFDATABASE_URL=file:mine.db\r\nPORT=4555\r\n', 'utf16le')],
  ['in lower case', Buffer.from('database_url=file:mine.db\rport=4555')],
])('a file %s opens the database that it names', (_, bytes) => {
  const folder = folderWith(bytes);
  expect(settingsIn(folder)).toMatchObject({
    stderr: '',
    read: { port: 4555, databaseFile: path.join(folder, 'mine.db') },
  });
});

test('relative paths of certificates start at their .env, and others stay as they are', () => {
  const folder = folderWith(
    'DATABASE_URL=postgres://host/name?sslcert=my%20own.pem&sslkey=%2Fetc/key&sslrootcert=system',
  );
  const { url } = settingsIn(folder).read.database as { url: string };
  expect([...new URL(url).searchParams.values()]).toEqual([path.join(folder, 'my own.pem'), '/etc/key', 'system']);
});

test('the environment goes first, then this folder, then the data folder, where its relative paths start', () => {
  const folder = folderWith('PORT=2\nSIGN_UP=closed');
  const data = userDataFolder(process.platform, {}, folder);
  mkdirSync(data, { recursive: true });
  writeFileSync(path.join(data, '.env'), 'PORT=3\nSIGN_UP=open\nDATABASE_URL=file:other.db');
  expect(settingsIn(folder, { PORT: '1' }).read).toMatchObject({
    port: 1,
    SIGN_UP: 'closed',
    databaseFile: path.join(data, 'other.db'),
  });
});

test('unknown names and unreadable lines are named, without their values', () => {
  const { stderr, read } = settingsIn(folderWith('PROT=4555\nhunter2 is my password\nPORT=4556'));
  expect(stderr).toMatch(/^.*line 1: PROT is not a setting.*\n.*line 2 is skipped.*\n$/);
  expect(stderr).not.toMatch(/4555|hunter2/);
  expect(read.port).toBe(4556);
});

test('an address with a path is pointed out', () => {
  expect(settingsIn(folderWith('NEXTAUTH_URL=https://example.org/study')).stderr).toContain('has a path');
});

test('a file that Notepad called .env.txt is named', () => {
  expect(settingsIn(folderWith('PORT=4555', '.env.txt')).stderr).toContain('.env.txt is not read');
});

test.each([
  ['PORT: 4555\nSIGN_UP=closed', 'line 1: write it as PORT=value'],
  ['NEXTAUTH_URL=https://', '.env: NEXTAUTH_URL must be an address'],
  ['NEXTAUTH_SECRET=hunter2#and more than enough', 'quotes if it has a #'],
  [`PORT=4555\n${[...'DATABASE_URL=file:x.db'].join('\0')}`, 'partly UTF-16'],
  ['SIGN_UP=no', 'SIGN_UP must be open or closed'],
  ['GUESTS_PER_HOUR=many', 'GUESTS_PER_HOUR must be a number'],
  ['TRUSTED_PROXIES=127.0.0.1/33', 'TRUSTED_PROXIES must be'],
  ['SMTP_URL=user:hunter2@localhost', 'SMTP_URL must be'],
  ['SMTP_URL=smtp://localhost', 'needs MAIL_FROM'],
])('%j stops the start', (text, words) => {
  const result = fencepost(folderWith(text), ['start']);
  expectOneLine(result, words);
  expect(result.stderr).not.toContain('hunter2');
});

test('a folder or a huge file in the place of .env stops the start', () => {
  const folder = newFolder();
  mkdirSync(path.join(folder, '.env'));
  expectOneLine(fencepost(folder, ['start']), 'is a folder');
  expectOneLine(fencepost(folderWith('#'.repeat(100_001)), ['start']), 'too large');
});

test.each(['~/x.db', 'x.db?connection_limit=1'])(
  'file:%s is x.db, unless an earlier release made the literal file',
  (name) => {
    const folder = newFolder();
    const env = { DATABASE_URL: `file:${name}` };
    expect(settingsIn(folder, env).read.databaseFile).toBe(path.join(folder, 'x.db'));
    // Windows allows no ? in the name of a file.
    if (process.platform === 'win32' && name.includes('?')) return;
    mkdirSync(path.join(folder, '~'));
    writeFileSync(path.join(folder, name), '');
    expect(settingsIn(folder, env).read.databaseFile).toBe(path.join(folder, name));
  },
);

test('a $ stays in a password, and is expanded in the key as it always was', () => {
  const text = 'NEXTAUTH_SECRET=sixteen letters!$gone\\$\nMAIL_FROM=a@b.c\nSMTP_URL=smtp://a:pa$s@localhost';
  expect(settingsIn(folderWith(text)).read).toMatchObject({
    NEXTAUTH_SECRET: 'sixteen letters!$',
    SMTP_URL: 'smtp://a:pa$s@localhost',
  });
});

test('--help, the manual and .env.example name every setting, even when a setting is wrong', () => {
  const { status, stdout } = fencepost(newFolder(), ['--help'], { PORT: 'x' });
  expect(status).toBe(0);
  for (const text of [
    stdout,
    readFileSync('content/manual/running.md', 'utf8'),
    readFileSync('.env.example', 'utf8'),
  ]) {
    expect(Object.keys(variables).filter((name) => !text.includes(name))).toEqual([]);
  }
});

test('the manual’s table has every command of --help', () => {
  const commands = fencepost(newFolder(), ['--help']).stdout.match(/(?<=^ {2})[a-z-]+/gm);
  const table = readFileSync('content/manual/running.md', 'utf8').match(/(?<=^\|.*`fencepost )[a-z][a-z-]+/gm);
  expect(table).toEqual(commands);
});

test.each([
  [['bakup', 'x'], 'no command "bakup"'],
  [['--port', '80'], 'no option --port'],
  [['backup'], 'usage: fencepost backup FILE'],
  [['start', 'now'], 'usage: fencepost start'],
])('%j is answered in one line', (args, words) => {
  expectOneLine(fencepost(newFolder(), args), words);
});

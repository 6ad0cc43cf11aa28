// The environment is either valid, or one sentence names a setting that is wrong.
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseEnvironment, variables } from './schema.ts';

test('nothing has to be set, and an empty value counts as not set', () => {
  const empty = Object.fromEntries(Object.keys(variables).map((name) => [name, '']));
  expect(parseEnvironment(empty)).toEqual(parseEnvironment({}));
  expect(parseEnvironment({ PORT: '4000', SIGN_UP: 'Closed', TRUSTED_PROXIES: '10.0.0.0/8, ::1' })).toEqual({
    PORT: 4000,
    NEXTAUTH_URL: 'http://localhost:4000',
    TRUSTED_PROXIES: ['10.0.0.0/8', '::1'],
    SIGN_UP: 'closed',
    SIGN_UPS_PER_HOUR: 120,
    GUESTS_PER_HOUR: 200,
    LLM_TIMEOUT_SECONDS: 90,
    LLM_LEARNER_PER_DAY: 40,
    LLM_SITE_PER_DAY: 500,
    LLM_AT_ONCE: 2,
  });
});

test.each([
  ...['abc', '0', '65536', '-1', '3000x', '80.5'].map((value) => ['PORT', value, 'be a number from 1 to 65535']),
  ...['mysql://localhost/fencepost', 'postgres://[', 'file:', 'fencepost.db'].map((value) => [
    'DATABASE_URL',
    value,
    'be a SQLite file',
  ]),
  ...['localhost:3000', 'example.com', 'ftp://x', 'javascript:alert(1)'].map((value) => [
    'NEXTAUTH_URL',
    value,
    'be an address',
  ]),
  ['LLM_BASE_URL', 'localhost:11434', 'be an address'],
  ['LLM_BASE_URL', 'https://me:key@example.org/v1', 'have no password'],
  ['LLM_API_KEY', 'Bearer key', 'be the key alone'],
  ['NEXTAUTH_SECRET', 'short', 'have at least 16'],
])('%s is not “%s”', (name, value, must) => {
  expect(() => parseEnvironment({ [name]: value })).toThrow(`${name} must ${must}`);
});

test('any input gives settings, or an error that names a variable and repeats no secret', async () => {
  const environments = fc.dictionary(fc.constantFrom(...Object.keys(variables)), fc.string());
  await fc.assert(
    fc.property(
      environments,
      fc.constantFrom('NEXTAUTH_SECRET', 'SMTP_URL', 'GITHUB_SECRET', 'LLM_BASE_URL', 'LLM_API_KEY'),
      (from, secret) => {
        try {
          parseEnvironment({ ...from, [secret]: 'hunter2' });
        } catch (error) {
          expect(String(error)).toMatch(/^Error: [A-Z_]+ (must|needs) /);
          expect(String(error)).not.toContain('hunter2');
        }
      },
    ),
  );
});

test('compose.yaml passes on every setting but those that would break its site', () => {
  const { environment } = parse(readFileSync('compose.yaml', 'utf8'))['x-site'];
  const kept = Object.keys(variables).filter((name) => !environment[name]?.startsWith(`\${${name}:-`));
  expect(kept).toEqual(['PORT', 'LISTEN_ADDRESS', 'DATABASE_URL', 'NEXTAUTH_SECRET', 'TRUSTED_PROXIES']);
});

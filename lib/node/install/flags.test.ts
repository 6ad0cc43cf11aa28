import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readFlags } from './flags.mjs';

const flagsIn = (line: string) => readFlags(line.split(' '));

test.each([
  '--port 4000 -H 127.0.0.1',
  '--hostname=127.0.0.1 --port=4000',
  '-p 4000 --hostname localhost',
  '-- -p 3000 -p4000 -H LocalHost',
])('%s names the port and the address', (line) => {
  expect(flagsIn(line)).toEqual({ settings: { PORT: '4000', LISTEN_ADDRESS: '127.0.0.1' }, unknown: [] });
});

test('unknown flags and words are named, and hide no known flag', () => {
  expect(flagsIn('--turbo -no-open -H ::1 4000')).toEqual({
    settings: { LISTEN_ADDRESS: '::1' },
    unknown: ['--turbo', '4000', '-no-open'],
  });
});

test.each(['--port', '--port=', '--port 0', '--port 65536', '--port -H 127.0.0.1', '-H', '-H ', '-H laptop'])(
  '“%s” is refused by the name of its flag',
  (line) => expect(flagsIn(line).problem).toMatch(new RegExp(`^${line.split(/[ =]/)[0]} needs`)),
);

test('whatever stands before it, -H is never dropped without a word', async () => {
  const word = fc.oneof(fc.constantFrom('--', '-', '-p', '-H', '--port', '4000', '--host'), fc.string());
  await fc.assert(
    fc.property(fc.array(word), (before) => {
      const { settings, problem } = readFlags([...before, '-H', '127.0.0.1']);
      return problem !== undefined || settings.LISTEN_ADDRESS === '127.0.0.1';
    }),
  );
});

// @module-tag slow
import { expect, test } from 'vitest';
import { installed } from './command.fixture.ts';

const { fencepost, newFolder } = installed();

test.each([[['--help']], [['lock.js', '-h']]])('check %j explains its own flags, not the site’s settings', (words) => {
  const { status, stdout } = fencepost(newFolder(), ['check', ...words]);
  expect(status).toBe(0);
  for (const flag of ['--property', '--fault', '--ttl', '--entry', '--strict', '--json'])
    expect(stdout).toMatch(new RegExp(`^  ${flag} +\\w`, 'm'));
  expect(stdout).not.toMatch(/PORT|undefined|npm run/);
});

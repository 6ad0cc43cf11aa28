// What the scripts of package.json install, generate and build first. It runs in a bare clone.
// A step is repeated if one of its files is missing or has another size, so damage that keeps a size goes unnoticed.
// A plain `npm install` does not count, since it would keep a half-unpacked package.

import { readFlags } from './flags.mjs';
import { checkNode } from './installation.mjs';
import { buildDriver, buildSite, installPackages, prepareCommand, prepareForNpm, prepareSource } from './prepare.mjs';
import { endWithNpm } from './processes.mjs';
import { stop, warn } from './report.mjs';

checkNode();
endWithNpm();
const [command, ...flags] = process.argv.slice(2);
if (command === 'start' || command === 'dev') {
  const { settings, unknown, problem } = readFlags(flags);
  const example = `npm ${command === 'dev' ? 'run dev' : 'start'} -- --port 4000 -H 127.0.0.1`;
  if (unknown.length > 0) warn(`Ignoring ${unknown.join(' ')}. The only flags are --port and -H, as in: ${example}`);
  if (problem) stop(problem);
  Object.assign(process.env, settings);
  process.argv.length = 3;
  await installPackages();
  // Where it must be compiled, that is the longest step.
  void buildDriver();
  await import('./fencepost.mjs');
} else if (command === 'pack') await prepareForNpm();
else if (command === 'install') await prepareSource();
else if (command === 'prepare' || command === 'build') {
  await prepareCommand();
  await Promise.all([buildDriver(), command === 'build' && buildSite()]);
} else stop('usage: node lib/node/install/setup.mjs start | dev | install | prepare | build | pack');

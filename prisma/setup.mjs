// `npm start`, `npm run dev`, `npm run prepare-site` and `npm pack`. It runs in a bare clone.
import { checkNode } from '../lib/node/install/installation.mjs';
import { buildDriver, buildSite, installPackages, pack, prepareCommand } from '../lib/node/install/prepare.mjs';
import { stop } from '../lib/node/install/report.mjs';

checkNode();
const [command] = process.argv.slice(2);
if (command === 'start' || command === 'dev') {
  process.argv.length = 3;
  await installPackages();
  // Compiling it is the longest step.
  void buildDriver();
  await import('../lib/node/install/fencepost.mjs');
} else if (command === 'pack') await pack();
else if (command === 'prepare' || command === 'build') {
  await prepareCommand();
  await Promise.all([buildDriver(), command === 'build' && buildSite()]);
} else stop('usage: node prisma/setup.mjs start | dev | prepare | build | pack');

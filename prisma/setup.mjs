// The command behind `npm start`, `npm run dev`, `npm run prepare-site` and `npm pack`. It runs in a bare clone, so everything that it
// imports at the start uses only Node's built-ins.
import { checkNode } from '../lib/node/command/installation.mjs';
import { isPacking, pack } from '../lib/node/command/pack.mjs';
import { prepare } from '../lib/node/command/prepare.mjs';
import { stop } from '../lib/node/command/report.mjs';
import { withAdvice } from '../lib/node/command/run.mjs';
import { develop, start } from '../lib/node/command/start.mjs';

checkNode();
const command = process.argv[2];
if (command === 'start') await withAdvice(start);
else if (command === 'dev') await withAdvice(develop);
else if (command === 'prepare') prepare();
else if (command !== 'pack') stop('usage: node prisma/setup.mjs start | dev | prepare | pack');
else if (isPacking()) await pack();

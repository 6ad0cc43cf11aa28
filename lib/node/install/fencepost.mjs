#!/usr/bin/env node
// The command `fencepost`, and `npm start`. A checkout first installs its packages and bundles lib/node/cli/fencepost.
import { checkNode, isInstalled } from './installation.mjs';
import { endWithNpm } from './processes.mjs';

checkNode();
endWithNpm();
if (!isInstalled) await (await import('./prepare.mjs')).prepareCommand();
await import(new URL('../../../dist/fencepost.js', import.meta.url).href);

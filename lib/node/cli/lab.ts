// `npm run lab -- list | run | check | matrix`: the lock engine at a terminal.

import { lab } from './lab/index.ts';
import { runCommand } from './mistake.ts';
import { teller } from './progress.ts';

await runCommand(() =>
  lab(
    process.argv.slice(2),
    console.log,
    teller(process.stderr, () => performance.now()),
  ),
);

// `npm run lab -- list | run | check | matrix`: the lock engine at a terminal.
import { runCommand } from '../mistake.ts';
import { lab } from './index.ts';
import { refuseFlagsForNpm } from './npm-flags.ts';
import { teller } from './progress.ts';

await runCommand(async () => {
  const words = process.argv.slice(2);
  refuseFlagsForNpm(process.env, words);
  process.exitCode = await lab(
    words,
    console.log,
    teller(process.stderr, () => performance.now()),
  );
});

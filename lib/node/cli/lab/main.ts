// `npm run lab -- list | run | check | matrix`: the lock engine at a terminal.
import { runCommand } from '../usage-error.ts';
import { lab } from './index.ts';
import { refuseFlagsForNpm } from './npm-flags.ts';
import { progressReporter } from './progress.ts';

await runCommand(async () => {
  const words = process.argv.slice(2);
  refuseFlagsForNpm(process.env, words);
  process.exitCode = await lab(
    words,
    console.log,
    progressReporter(process.stderr, () => performance.now()),
  );
});

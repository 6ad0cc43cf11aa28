// `fencepost check FILE`. It is a bundle of its own, so that the server never loads the interpreter.
import { readFlags } from '../lab/flags.ts';
import { checkProgram } from '../lab/program-check.ts';
import { programHelp, programUsage } from '../lab/program-flags.ts';
import { progressReporter } from '../lab/progress.ts';
import { runCommand, UsageError } from '../usage-error.ts';

const command = 'fencepost check';

await runCommand(async () => {
  const words = process.argv.slice(3);
  if (words.includes('--help') || words.includes('-h')) return console.log(programHelp(command));
  const flags = readFlags(words);
  const [file, ...named] = flags.program === null ? flags.named : [flags.program, ...flags.named];
  if (!file) throw new UsageError(programUsage(command));
  process.exitCode = await checkProgram(
    file,
    { ...flags, named },
    console.log,
    progressReporter(process.stderr, () => performance.now()),
  );
});

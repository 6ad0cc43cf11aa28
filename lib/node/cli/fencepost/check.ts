// `fencepost check FILE`. It is a bundle of its own, so that the server never loads the interpreter.
import { readFlags } from '../lab/flags.ts';
import { checkProgram } from '../lab/program-check.ts';
import { teller } from '../lab/progress.ts';
import { Mistake, runCommand } from '../mistake.ts';

await runCommand(async () => {
  const flags = readFlags(process.argv.slice(3));
  const [file, ...named] = flags.program === null ? flags.named : [flags.program, ...flags.named];
  if (!file) throw new Mistake('usage: fencepost check FILE [--property P] [--fault KIND:1] [--json]');
  await checkProgram(
    file,
    { ...flags, named },
    console.log,
    teller(process.stderr, () => performance.now()),
  );
});

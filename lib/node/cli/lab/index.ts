// The commands of the lab, one file each. Bad input throws a `UsageError`, and all output goes to `print`.
import { UsageError } from '#lib/node/cli/usage-error.ts';
import { checkCommand } from './check.ts';
import { type Print, readFlags } from './flags.ts';
import { helpFor } from './help.ts';
import { list } from './list.ts';
import { matrix } from './matrix.ts';
import { type ProgressReporter, silent } from './progress.ts';
import { runCommand } from './run.ts';
import { noSuch } from './suggest.ts';

const commands: {
  readonly [name: string]: (flags: ReturnType<typeof readFlags>, print: Print, reporter: ProgressReporter) => unknown;
} = {
  list,
  run: runCommand,
  // Only a program needs the interpreters, which take a while to load.
  check: async (flags, print, reporter) =>
    flags.program === null
      ? checkCommand(flags, print, reporter)
      : (await import('./program-check.ts')).checkProgram(flags.program, flags, print, reporter),
  matrix,
};

/** Returns the exit code. */
export async function lab(
  words: readonly string[],
  print: Print,
  reporter: ProgressReporter = silent,
): Promise<number> {
  const [name = 'help', ...rest] = words;
  const asksForHelp = (word: string) => word === '--help' || word === '-h';
  if (name === 'help' || asksForHelp(name) || rest.some(asksForHelp)) {
    const about = [name, ...rest].find((word) => Object.hasOwn(commands, word));
    const isAboutProgram = about === 'check' && rest.some((word) => /^--program(=|$)/.test(word));
    print(
      isAboutProgram
        ? (await import('./program-flags.ts')).programHelp('npm run lab -- check --program')
        : helpFor(about),
    );
    return 0;
  }
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (!command) throw new UsageError(noSuch('command', name, Object.keys(commands)));
  try {
    const code = await command(readFlags(rest, name), print, reporter);
    return typeof code === 'number' ? code : 0;
  } finally {
    reporter.done();
  }
}

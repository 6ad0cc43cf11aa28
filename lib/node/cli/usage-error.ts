/** A mistake that the user can correct. They see only its message. */
export class UsageError extends Error {}

/** Runs a command, and turns a `UsageError` into its message and exit code 2. */
export async function runCommand(command: () => Promise<void>): Promise<void> {
  // The reader of the output may stop early, as `head` does.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => process.exit(error.code === 'EPIPE' ? 0 : 1));
  try {
    await command();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    console.error(error.message);
    process.exitCode = 2;
  }
}

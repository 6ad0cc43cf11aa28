// How the command tells the operator about a problem: in one line.

/** @type {(problem: string) => void} */
export function warn(problem) {
  console.error(`fencepost: ${problem.trim().replace(/\s*[\r\n]\s*/g, ' ')}`);
}

/**
 * Prints the reason and ends the program.
 *
 * @param {string} reason
 * @returns {never}
 */
export function stop(reason) {
  warn(reason);
  process.exit(1);
}

/** @type {(error: unknown) => string} */
export const codeOf = (error) => /** @type {NodeJS.ErrnoException} */ (error).code ?? String(error);

// How the command tells the operator about a problem: in one line.

/** @type {(problem: string) => void} */
export function warn(problem) {
  console.error(`fencepost: ${problem.trim().replace(/\s*[\r\n]\s*/g, ' ')}`);
}

/**
 * Prints the reason, and a line for each way out. Then it ends the program.
 *
 * @param {string} reason
 * @param {string[]} advice
 * @returns {never}
 */
export function stop(reason, ...advice) {
  warn(reason);
  for (const line of advice) console.error(line);
  process.exit(1);
}

/** @type {(error: unknown) => string} */
export const codeOf = (error) => /** @type {NodeJS.ErrnoException} */ (error).code ?? String(error);

/** On standard error, so that the output of --json stays JSON. */
export const showProgress = (text: string): void =>
  console.error(`${String(Math.round(process.uptime())).padStart(4)} s  ${text}`);

/** A command with an environment variable, as this system's shells take it. */
export const withVariable = (assignment: string, command: string, platform: string = process.platform): string =>
  platform === 'win32'
    ? `in PowerShell, $env:${assignment}; ${command} (in cmd, set "${assignment}" && ${command})`
    : `${assignment} ${command}`;

// Runs a script of package.json. On Windows npm is a batch file, which only a shell can start.
import { type SpawnSyncOptions, type SpawnSyncReturns, spawnSync } from 'node:child_process';

/** The words are not quoted for the shell. */
export const npmRun = (words: readonly string[], options: SpawnSyncOptions = {}): SpawnSyncReturns<string> =>
  spawnSync(`npm run -s ${words.join(' ')}`, { ...options, shell: true, encoding: 'utf8' });

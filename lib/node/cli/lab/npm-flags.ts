// Notices flags that npm has taken for its own, because the `--` after `npm run lab` is missing. npm passes them on
// only as settings in the environment, and their values as stray words. `--lock` leaves no trace, since npm reads it as
// short for one of its own flags.
import { UsageError } from '../usage-error.ts';
import { flagNames } from './flags.ts';

export const dashes = 'put -- after "npm run lab", as in: npm run lab -- check --lock redis';

/** npm has settings of these names too, which a user may have set for good. */
const npmOwn = ['json', 'timing', 'help'];

type Environment = { readonly [name: string]: string | undefined };

export function refuseFlagsForNpm(environment: Environment, words: readonly string[]): void {
  if (environment.npm_lifecycle_event !== 'lab' || words.some((word) => word.startsWith('--'))) return;
  const isSet = (flag: string) => environment[`npm_config_${flag.replaceAll('-', '_')}`] !== undefined;
  const hasStrayWord = words.length > 2;
  const taken = flagNames.filter(
    (flag) => isSet(flag) && (!npmOwn.includes(flag) || (flag === 'timing' && hasStrayWord)),
  );
  if (taken.length > 0) throw new UsageError(`npm has taken the flags, such as --${taken[0]}, for itself; ${dashes}`);
}

// Tells by its name whether all processes can share a value in the lock's key. An unknown setting counts as shared,
// because the verdict names it as a condition, and that is true whatever the setting holds.
import { wordsOf } from '../source/syntax.ts';

/** What platforms and people call a machine, a process or a moment. */
const ownWords = `host computer machine server node pod container dyno instance replica worker process thread pid ppid
  pm alloc invocation stream vcap ip addr address port index ordinal rank task user home pwd uid uuid guid random date
  day dayjs moment today time timestamp now`.split(/\s+/);
/** They may be joined to another word, as in `PODIP` and `MYHOSTNAME`. */
const ownWord = new RegExp(`hostname|\\b(my|this|local|current)?(${ownWords.join('|')})(name|id|ip|num|prefix)?\\b`);
/** Here such a word names a deployment or what the lock is for, as in `NODE_ENV` and `WORKER_LOCK_PREFIX`. */
const sharedPhrase =
  /(process|node) env|pod namespace|get instance|(worker|task|user|server) (lock|service|queue|env|key prefix)(?! id)/g;

const hasOwnWord = (name: string): boolean => ownWord.test(wordsOf(name).replace(sharedPhrase, ''));

/** A call that names no setting, such as `config.build()`, may compute anything. */
const isSetting = (name: string): boolean =>
  /env|config|conf\b|cfg|setting/i.test(name) ? /\([^)]|[^)]$/.test(name) : /\b[A-Z][A-Z\d_]+$/.test(name);

/** `name` is an environment variable or a stub. */
export const isSharedSetting = (name: string): boolean =>
  (isSetting(name) || /(prefix|namespace)\W*$/i.test(name)) && !hasOwnWord(name);

/** `source` is a name in the code. A variable such as `userId` or `date` is the caller's, and only names the lock. */
export const isOwnSource = (source: string): boolean =>
  /^(os\.|process\.(?!env\b)|(hostname|pid|Date)$)/.test(source) ||
  ((isSetting(source) || /^\w+\(\)$/.test(source)) && hasOwnWord(source));

// Reads the arguments of `npm run lab --`. Unreadable ones throw a `Mistake` of one line. The engine decides whether the settings go
// together.
import { parseArgs } from 'node:util';
import { backends, type Choices, optionsFor, readChoices, settingTexts } from '#lib/lock/index.ts';
import { Mistake } from './mistake.ts';

export type Print = (line: string) => void;

export type Flags = {
  readonly choices: Choices;
  readonly property: string | null;
  readonly json: boolean;
  readonly seed: number | null;
  readonly script: readonly string[] | null;
  /** Arguments without a flag, such as the name of a scenario. */
  readonly named: readonly string[];
  /** Whether there is a setting of the experiment. Then no scenario of the list is used. */
  readonly adHoc: boolean;
  readonly given: ReadonlySet<string>;
};

/** Settings of the search itself. Both also work with a scenario of the course. */
const SEARCH = [settingTexts.timing.flag, settingTexts.maxStates.flag];
const SETTINGS = Object.values(settingTexts).map(({ flag }) => flag);
const EXPERIMENT = SETTINGS.filter((flag) => !SEARCH.includes(flag));
const LISTS = Object.values(settingTexts).flatMap(({ flag, list }) => (list ? [flag] : []));

const TEXTS = { type: 'string', multiple: true } as const;
const OPTIONS = {
  ...Object.fromEntries(SETTINGS.map((flag) => [flag, TEXTS])),
  property: TEXTS,
  seed: TEXTS,
  script: TEXTS,
  json: { type: 'boolean' },
  help: { type: 'boolean' },
} as const;

/** The flags of each command besides `--json` and `--help`. Any other flag is refused, since it would have no effect. */
const COMMANDS: { readonly [command: string]: readonly string[] } = {
  list: [],
  matrix: [],
  check: [...EXPERIMENT, ...SEARCH, 'property'],
  run: [...EXPERIMENT, 'property', 'seed', 'script'],
};

type Given = { readonly [flag: string]: readonly string[] | undefined };

export function readFlags(words: readonly string[], command = 'check'): Flags {
  const { texts, switches, named } = parsed(words);
  const given = new Set([...Object.keys(texts), ...switches]);
  refuseUnknown(command, given, named);
  const read = readChoices((flag) => texts[flag], 'terminal');
  if (read.kind === 'bad') throw new Mistake(`--${read.name} must be ${read.expected}, not '${read.texts.join(' ')}'`);
  refuseWithoutEffect(texts, read.choices);
  const script = texts.script?.[0];
  return {
    choices: read.choices,
    property: texts.property?.[0] ?? null,
    json: switches.includes('json'),
    seed: seedOf(texts.seed?.[0]),
    script: script === undefined ? null : scriptOf(script),
    named,
    adHoc: EXPERIMENT.some((flag) => given.has(flag)),
    given,
  };
}

function parsed(words: readonly string[]): {
  readonly texts: Given;
  readonly switches: readonly string[];
  readonly named: readonly string[];
} {
  try {
    const { values, positionals } = parseArgs({
      args: negativesJoined(words),
      options: OPTIONS,
      allowPositionals: true,
    });
    const texts: { [flag: string]: readonly string[] } = {};
    const switches: string[] = [];
    for (const [flag, value] of Object.entries(values)) {
      if (!Array.isArray(value)) switches.push(flag);
      else if (value.length > 1 && !LISTS.includes(flag)) throw new Mistake(`--${flag} is given twice; use it once`);
      else texts[flag] = value.map(String);
    }
    return { texts, switches, named: positionals };
  } catch (error) {
    if (error instanceof Mistake) throw error;
    throw new Mistake((error as Error).message.split(/\. |\n/)[0]?.replace(/\.$/, ''));
  }
}

/** `--seed -1` is a flag with a negative number, not two flags. */
function negativesJoined(words: readonly string[]): string[] {
  const joined: string[] = [];
  for (const word of words) {
    const before = joined.at(-1);
    if (/^-\d/.test(word) && before && /^--[a-z-]+$/.test(before)) joined[joined.length - 1] = `${before}=${word}`;
    else joined.push(word);
  }
  return joined;
}

function refuseUnknown(command: string, given: ReadonlySet<string>, named: readonly string[]): void {
  const known = COMMANDS[command];
  if (!known) return;
  const unknown = [...given].find((flag) => ![...known, 'json', 'help'].includes(flag));
  if (unknown !== undefined) throw new Mistake(`lab ${command} does not know --${unknown}`);
  if (known.length === 0 && named.length > 0) {
    throw new Mistake(`lab ${command} takes no name; remove '${named[0]}'`);
  }
}

/** Refuses flags without effect, since the answer would look like one to another question. */
function refuseWithoutEffect(given: Given, choices: Choices): void {
  if (given.release !== undefined && choices.options.release !== undefined) {
    throw new Mistake('use --release or --option release=…, not both');
  }
  const { lock } = choices;
  const backend = Object.hasOwn(backends, lock) ? backends[lock] : undefined;
  if (!backend) return;
  const refuse = (flags: readonly string[], why: string) => {
    const found = flags.find((flag) => given[flag] !== undefined);
    if (found !== undefined) throw new Mistake(`${why}, so --${found} would change nothing`);
  };
  if (backend.locks === false) {
    refuse(['margin', 'recheck', 'on-lost', 'patience', 'release'], `'${lock}' takes no lock`);
  } else if (!backend.expires(optionsFor(choices, backend))) {
    refuse(['margin', 'recheck'], `'${lock}' gives its holder no deadline`);
  }
}

function seedOf(text: string | undefined): number | null {
  if (text === undefined) return null;
  if (!/^\d{1,9}$/.test(text)) throw new Mistake(`--seed must be a whole number, not '${text}'`);
  return Number(text);
}

/** Reads a list as JSON, as `check --json` prints it, or with one label per line. */
function scriptOf(text: string): readonly string[] {
  if (!text.trimStart().startsWith('[')) return text.split('\n').filter((line) => line.trim() !== '');
  try {
    const list: unknown = JSON.parse(text);
    if (Array.isArray(list) && list.every((line) => typeof line === 'string')) return list;
  } catch {
    // The error is thrown below.
  }
  throw new Mistake('--script must be a JSON list of labels, or one label per line');
}

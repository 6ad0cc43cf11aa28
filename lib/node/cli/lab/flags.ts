// Reads the arguments of `npm run lab --`. Unreadable ones throw a `UsageError` of one line. The engine decides whether
// the settings go together.
import { parseArgs } from 'node:util';
import {
  backends,
  type Choices,
  lockIds,
  optionsFor,
  optionTexts,
  readChoices,
  settingTexts,
} from '#lib/lock/index.ts';
import { UsageError } from '../usage-error.ts';
import { isFurtherValue, isList, valuesOf } from './list-flags.ts';
import { withSqlKind } from './settings/sql-kind.ts';
import { closest, noSuch } from './suggest.ts';

export type Print = (line: string) => void;

export type Flags = {
  readonly choices: Choices;
  readonly properties: readonly string[];
  readonly json: boolean;
  readonly seed: number | null;
  readonly script: readonly string[] | null;
  /** The file of a lock that is given as code. */
  readonly program: string | null;
  /** The function or method of that file to call. */
  readonly entry: string | undefined;
  /** Arguments without a flag, such as the name of a scenario. */
  readonly named: readonly string[];
  /** Whether there is a setting of the experiment. Then no scenario of the list is used. */
  readonly adHoc: boolean;
  readonly given: ReadonlySet<string>;
  /** Which kind of lock the flags have selected, where they left that open. */
  readonly notes: readonly string[];
};

/** Settings of the search itself. Both also work with a scenario of the course. */
const search = [settingTexts.timing.flag, settingTexts.maxStates.flag];
const settings = Object.values(settingTexts).map(({ flag }) => flag);
const experiment = settings.filter((flag) => !search.includes(flag));

const textList = { type: 'string', multiple: true } as const;
const flagOptions = {
  ...Object.fromEntries(settings.map((flag) => [flag, textList])),
  property: textList,
  program: textList,
  entry: textList,
  seed: textList,
  script: textList,
  json: { type: 'boolean' },
  strict: { type: 'boolean' },
  help: { type: 'boolean' },
} as const;

export const flagNames: readonly string[] = Object.keys(flagOptions);
const optionNames: readonly string[] = optionTexts().map(({ name }) => name);

export const programOnly = ['entry', 'strict'];

/**
 * The flags of each command besides `--json` and `--help`. Any other flag is refused, since it would have no effect.
 */
const commands: { readonly [command: string]: readonly string[] } = {
  list: [],
  matrix: [],
  check: [...experiment, ...search, 'property', 'program', ...programOnly],
  run: [...experiment, 'property', 'seed', 'script'],
};

type Given = { readonly [flag: string]: readonly string[] | undefined };

export function readFlags(words: readonly string[], command = 'check'): Flags {
  const { texts, switches, named } = parsed(words, command);
  const given = new Set([...Object.keys(texts), ...switches]);
  refuseUnknown(command, given, named);
  const read = readChoices((flag) => texts[flag], 'terminal');
  if (read.kind === 'bad')
    throw new UsageError(`--${read.name} must be ${read.expected}, not '${read.texts.join(' ')}'`);
  refuseUnknownNames(read.choices);
  const { choices, notes } = withSqlKind(read.choices, given.has('ttl'));
  refuseWithoutEffect(texts, choices);
  const script = texts.script?.[0];
  return {
    choices,
    notes,
    properties: [...new Set(texts.property)],
    json: switches.includes('json'),
    seed: seedOf(texts.seed?.[0]),
    script: script === undefined ? null : scriptOf(script),
    program: texts.program?.[0] ?? null,
    entry: texts.entry?.[0],
    named,
    adHoc: experiment.some((flag) => given.has(flag)),
    given,
  };
}

type Parsed = { readonly texts: Given; readonly switches: readonly string[]; readonly named: readonly string[] };

function parsed(words: readonly string[], command: string): Parsed {
  const { tokens } = parseArgs({ args: negativesJoined(words), options: flagOptions, strict: false, tokens: true });
  const given = new Map<string, string[]>();
  const switches: string[] = [];
  const named: string[] = [];
  let last = '';
  for (const token of tokens) {
    if (token.kind === 'positional') {
      (isFurtherValue(last, token.value) ? given.get(last) : named)?.push(token.value);
    } else if (token.kind === 'option') {
      const { name, value } = token;
      last = name;
      if (!flagNames.includes(name)) throw new UsageError(unknownFlag(token.rawName, value, command));
      if (['json', 'strict', 'help'].includes(name)) {
        if (value !== undefined) throw new UsageError(`--${name} takes no value`);
        switches.push(name);
      } else if (value === undefined || value.startsWith('--'))
        throw new UsageError(`--${name} needs a value; ${seeHelp(command)}`);
      else if (given.has(name) && !isList(name)) throw new UsageError(`--${name} is given twice; use it once`);
      else given.set(name, [...(given.get(name) ?? []), value]);
    }
  }
  return {
    texts: Object.fromEntries([...given].map(([flag, texts]) => [flag, valuesOf(flag, texts)])),
    switches,
    named,
  };
}

function unknownFlag(typed: string, value: string | undefined, command: string): string {
  const meant = closest(typed, [...flagNames, ...optionNames.filter((name) => !flagNames.includes(name))]);
  if (meant === null) return `there is no flag ${typed}; ${seeHelp(command)}`;
  const right = flagNames.includes(meant) ? `--${meant}` : `--option ${meant}=${value ?? '…'}`;
  return `there is no flag ${typed}; did you mean ${right}? If not, ${seeHelp(command)}`;
}

function seeHelp(command: string): string {
  return `see npm run lab -- ${command} --help`;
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
  const known = commands[command];
  if (!known) return;
  const unknown = [...given].find((flag) => ![...known, 'json', 'help'].includes(flag));
  if (unknown !== undefined) throw new UsageError(`lab ${command} does not know --${unknown}; ${seeHelp(command)}`);
  if (known.length === 0 && named.length > 0) {
    throw new UsageError(`lab ${command} takes no name; remove '${named[0]}'`);
  }
}

function refuseUnknownNames({ lock, options }: Choices): void {
  if (!lockIds.includes(lock)) throw new UsageError(noSuch('lock', lock, lockIds));
  const option = Object.keys(options).find((name) => name !== 'network' && !optionNames.includes(name));
  if (option === undefined) return;
  const flag = closest(option, settings);
  const elsewhere = flag === null ? 'npm run lab -- list names them' : `did you mean the flag --${flag}?`;
  throw new UsageError(noSuch('option', option, optionNames, elsewhere));
}

/** Refuses flags without effect, since the answer would look like one to another question. */
function refuseWithoutEffect(given: Given, choices: Choices): void {
  if (given.release !== undefined && choices.options.release !== undefined) {
    throw new UsageError('use --release or --option release=…, not both');
  }
  const { lock } = choices;
  const backend = backends[lock];
  if (!backend) return;
  const refuse = (flags: readonly string[], why: string) => {
    const found = flags.find((flag) => given[flag] !== undefined);
    if (found !== undefined) throw new UsageError(`${why}, so --${found} would change nothing`);
  };
  if (backend.singleUse && choices.recheck) refuse(['recheck'], 'a worker does not check its visibility timeout');
  if (backend.locks === false) {
    refuse(['margin', 'recheck', 'on-lost', 'patience', 'release'], `'${lock}' takes no lock`);
  } else if (!backend.expires(optionsFor(choices, backend))) {
    refuse(['margin', 'recheck'], `'${lock}' gives its holder no deadline`);
  }
}

function seedOf(text: string | undefined): number | null {
  if (text === undefined) return null;
  if (!/^\d{1,9}$/.test(text)) throw new UsageError(`--seed must be a whole number, not '${text}'`);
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
  throw new UsageError('--script must be a JSON list of labels, or one label per line');
}

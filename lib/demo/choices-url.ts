// Settings in an address: `lock=redlock&ttl=20&faults=pause:1@A,clockJump:1@r3=40&property=one-believer`. An experiment
// leaves out usual values, and a demo leaves out its author's values. A visitor can write an address by hand, so
// unreadable values give a message. The engine checks whether the settings go together.
import {
  type BackendId,
  type Choices,
  compile,
  experiment,
  type FaultChoice,
  faultKinds,
  KNOBS,
  lockIds,
  type PropertyId,
  propertyById,
  readChoices,
  settingTexts,
  USUAL,
  writeChoices,
} from '#lib/lock/index.ts';
import { type DemoQuery, playgroundPath, toQuery } from './demo-url.ts';
import { replayScript } from './trace-of.ts';

type FromChoicesQuery =
  | { readonly kind: 'choices'; readonly choices: Choices; readonly property: PropertyId }
  | { readonly kind: 'bad'; readonly why: string };

/** The property for an address that names none. */
export const firstProperty: PropertyId = 'no-lost-update';

const maxChars = 600;

/** `lock=…&property=…`, without a question mark. */
export function choicesToQuery(choices: Choices, property: PropertyId): string {
  const pairs = writeChoices(choices, 'address').map(({ name, texts }) => `${name}=${texts.join(',')}`);
  return [...pairs, `property=${property}`].join('&');
}

/** The address of the experiment with these choices. With a script, it opens at the end of that run. */
export function experimentLink(choices: Choices, property: PropertyId, script: readonly string[] | null): string {
  const address = `${playgroundPath}?${choicesToQuery(choices, property)}`;
  const made = script === null ? null : experiment(choices, property);
  if (script === null || made?.kind !== 'scenario') return address;
  const system = compile(made.scenario);
  const trace = replayScript(system, script);
  return trace ? `${address}&${toQuery(system, trace, trace.steps.length).slice(1)}` : address;
}

export function choicesFromQuery(query: DemoQuery): FromChoicesQuery {
  const { property = firstProperty } = query;
  const read = settingsIn(query, Object.keys(settingTexts), USUAL);
  if (read.kind === 'bad') return read;
  if (typeof property === 'object') return { kind: 'bad', why: twice('property') };
  if (!propertyById(property)) {
    return { kind: 'bad', why: mustBe('property', 'the name of a known property') };
  }
  return { kind: 'choices', choices: read.choices, property };
}

/** `ttl=45&faults=pause:2`; empty for a demo with its original settings. */
export function knobsToPairs(base: Choices, choices: Choices): readonly string[] {
  const short = ({ faults }: Choices) => faults.map((fault) => withoutKnownDetails(fault, base));
  const written = writeChoices({ ...choices, faults: short(choices) }, 'address', { ...base, faults: short(base) });
  return written.map(({ name, texts }) => `${name}=${texts.join(',') || 'none'}`);
}

function withoutKnownDetails(fault: FaultChoice, base: Choices): FaultChoice {
  const { kind, atMost } = fault;
  const textOf = (one: FaultChoice) => settingTexts.faults.write([one], 'address').join();
  return textOf(fault) === textOf({ ...knownFault(fault, base), atMost }) ? { kind, atMost } : fault;
}

/** The demo's own fault of this kind, with its targets and its length. */
function knownFault({ kind }: FaultChoice, { faults }: Choices): FaultChoice {
  return faults.find((known) => known.kind === kind) ?? { kind, atMost: 0 };
}

type FromKnobsQuery =
  /** Null if the address turns no knob. */
  { readonly kind: 'choices'; readonly choices: Choices | null } | { readonly kind: 'bad'; readonly why: string };

export function knobsFromQuery(base: Choices, query: DemoQuery): FromKnobsQuery {
  // Earlier addresses have `work` for `hold`, and `ttl=none` for a demo without a lock.
  const { work, hold = work, ttl, faults } = query;
  const today = { ...query, hold, ttl: ttl === 'none' ? undefined : ttl, faults: faults === 'none' ? '' : faults };
  const read = settingsIn(today, KNOBS, base);
  if (read.kind === 'bad') return read;
  const choices = withKnownFaults(base, read.choices);
  return { kind: 'choices', choices: knobsToPairs(base, choices).length > 0 ? choices : null };
}

/** `pause:2` without details means two pauses like those that the demo has already. */
export function withKnownFaults(base: Choices, choices: Choices): Choices {
  const kinds = [...base.faults.map(({ kind }) => kind), ...faultKinds];
  const faults = choices.faults
    .filter(({ atMost }) => atMost > 0)
    .map((fault) => ({ ...knownFault(fault, base), ...fault }))
    .sort((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind));
  return { ...choices, faults };
}

function settingsIn(
  query: DemoQuery,
  names: readonly string[],
  usual: Choices,
): { readonly kind: 'choices'; readonly choices: Choices } | { readonly kind: 'bad'; readonly why: string } {
  for (const name of names) {
    const text = query[name];
    if (typeof text === 'object') return { kind: 'bad', why: twice(name) };
    if (name === 'lock' && text !== undefined && !lockIds.includes(text)) return { kind: 'bad', why: noSuchLock(text) };
    if (text !== undefined && text.length > maxChars) {
      return { kind: 'bad', why: `The link’s value for “${name}” is too long.` };
    }
  }
  const textsOf = (name: string) => {
    const text = names.includes(name) ? query[name] : undefined;
    return typeof text === 'string' ? (text === '' ? [] : text.split(',')) : undefined;
  };
  const read = readChoices(textsOf, 'address', usual);
  return read.kind === 'bad' ? { kind: 'bad', why: mustBe(read.name, read.expected) } : read;
}

function twice(name: string): string {
  return `The link sets “${name}” twice.`;
}

function mustBe(name: string, expected: string): string {
  return `The link’s “${name}” must be ${expected}.`;
}

/** Always one short line: it repeats the text only if it could be a name. */
function noSuchLock(text: string): string {
  if (text === '') return 'The link does not name a lock.';
  const isName = /^[\w-]{1,24}$/.test(text);
  return `The link asks for a lock ${isName ? `called “${text}”, which does not exist` : 'that does not exist'}.`;
}

/** `compare=redlock,etcd`: the known locks among them. */
export function comparedFromQuery({ compare }: DemoQuery): readonly BackendId[] {
  return typeof compare === 'string' ? lockIds.filter((id) => compare.split(',').includes(id)) : [];
}

// The options of the locks. A lock may have defaults of its own (`Backend.defaults`), and a scenario overrides both.
import type { Backend, BackendOptions, Scenario, TimeWindow } from '../types/index.ts';
import { FOREVER } from './time.ts';

type Kind = 'window' | 'length' | 'some' | 'count' | 'switch' | readonly string[];

/** A new option is a row here and a line in `BackendOptions`. */
const OPTIONS: { readonly [name in Exclude<keyof BackendOptions, 'network'>]: OptionRow<BackendOptions[name]> } = {
  release: { kind: ['compare-and-delete', 'delete'], usual: 'compare-and-delete' },
  retry: { kind: 'window', usual: [10, 10] },
  timeout: { kind: 'length', usual: FOREVER },
  onTimeout: { kind: ['give-up', 'ask-again', 'ask-whose'], usual: 'give-up' },
  lateGrant: { kind: ['wait', 'renew', 'release'], usual: 'wait' },
  holders: { kind: 'some', usual: 1 },
  key: { kind: ['per-client', 'shared', 'per-try'], usual: 'per-client' },
  replicas: { kind: 'some', usual: 1 },
  waitFor: { kind: 'count', usual: 0 },
  waitTimeout: { kind: 'length', usual: 10 },
  replication: { kind: 'window', usual: [1, 5] },
  elapsedCheck: { kind: 'switch', usual: true },
  driftAllowance: { kind: 'length', usual: 0 },
  durable: { kind: 'switch', usual: true },
  delayedRestart: { kind: 'length', usual: 0 },
  election: { kind: 'length', usual: 0 },
  sweep: { kind: 'length', usual: 0 },
  lockDelay: { kind: 'length', usual: 0 },
  grace: { kind: 'length', usual: 0 },
  renewDeadline: { kind: 'length', usual: FOREVER },
  data: { kind: ['inside', 'outside'], usual: 'outside' },
  rowLock: { kind: ['for-update', 'advisory-session', 'advisory-transaction', 'lease-row'], usual: 'for-update' },
  expiryClock: { kind: ['database', 'client'], usual: 'database' },
  pool: { kind: 'switch', usual: false },
  crashOf: { kind: ['process', 'host'], usual: 'process' },
  whenLocked: { kind: ['wait', 'nowait', 'skip-locked'], usual: 'wait' },
  idleTimeout: { kind: 'length', usual: FOREVER },
  deadlockTimeout: { kind: 'length', usual: FOREVER },
  clockUncertainty: { kind: 'length', usual: 0 },
  commitWait: { kind: 'switch', usual: true },
  beginsFirst: { kind: 'switch', usual: false },
  token: { kind: ['none', 'record-version', 'counter'], usual: 'none' },
  recheckOwnKey: { kind: 'switch', usual: true },
  session: { kind: ['per-acquisition', 'per-client', 'shared'], usual: 'per-acquisition' },
  guaranteedDelete: { kind: 'switch', usual: false },
  reconnect: { kind: ['same-session', 'adopt-node', 'check-owner'], usual: 'same-session' },
};
type OptionRow<T> = {
  /** A window, a length in whole milliseconds, a count from 1 (`some`) or from 0, a switch, or one of some words. */
  readonly kind: Kind;
  /** Its value where neither the lock nor the scenario has another. */
  readonly usual: T;
};
const KINDS: { readonly [name: string]: Kind | undefined } = {
  network: 'window',
  ...Object.fromEntries(Object.entries(OPTIONS).map(([name, { kind }]) => [name, kind])),
};
export const USUAL_OPTIONS = Object.fromEntries(
  Object.entries(OPTIONS).map(([name, { usual }]) => [name, usual]),
) as Omit<BackendOptions, 'network'>;

export function optionsOf(scenario: Pick<Scenario, 'network' | 'options'>, backend: Backend): BackendOptions {
  return { ...USUAL_OPTIONS, network: scenario.network, ...backend.defaults, ...scenario.options };
}

/** The options of every client, whether or not its lock ever makes it wait or ask again. */
export const COMMON: readonly (keyof BackendOptions)[] = ['network', 'retry', 'timeout', 'onTimeout'];

/** The name of the one session that all clients use with `session: 'shared'`. */
export const SHARED_SESSION = 'shared';

/** Does a session outlive the acquisition that opened it? */
export function keepsSession({ session }: BackendOptions): boolean {
  return session !== 'per-acquisition';
}

/** Does any part of this lock read this option? */
export function understands({ knobs }: Backend, name: string): boolean {
  return [...COMMON, ...knobs].some((knob) => knob === name);
}

/** An option that nothing reads would let a search say "holds" about something that is not modelled. */
export function knobProblems(chosen: Partial<BackendOptions>, backend: Backend): string[] {
  const { id, knobs, defaults } = backend;
  const usual: { readonly [name: string]: unknown } = { ...USUAL_OPTIONS, ...defaults };
  return Object.entries(chosen).flatMap(([name, value]) => {
    if (understands(backend, name) || value === usual[name]) return [];
    const has = knobs.length === 0 ? 'no options of its own' : `only ${knobs.join(', ')}`;
    return [`'${id}' does not know the option '${name}'; it has ${has}`];
  });
}

/** Values that no option can have. They may come from an address. */
export function optionProblems(options: { readonly [name: string]: unknown }): string[] {
  return Object.entries(options).flatMap(([name, value]) => {
    const kind = Object.hasOwn(KINDS, name) ? KINDS[name] : undefined;
    if (kind === undefined) return [`there is no option '${name}'; there are ${Object.keys(KINDS).join(', ')}`];
    const wrong = wrongFor(kind, value);
    return wrong === null ? [] : [`${name} must be ${wrong}`];
  });
}

/** The values of an option, in a few words. */
export function valuesOf(name: keyof typeof OPTIONS): string {
  const { kind } = OPTIONS[name];
  if (typeof kind !== 'string') return kind.join(', ');
  return { window: 'such as 10-20', length: 'ms or forever', some: '1 to 9', count: 'a number', switch: 'true, false' }[
    kind
  ];
}

function wrongFor(kind: Kind, value: unknown): string | null {
  switch (kind) {
    case 'window':
      return isWindow(value) ? null : 'whole milliseconds, earliest before latest, such as 10-20';
    case 'length':
      return isCount(value) ? null : 'whole milliseconds, 0 or more';
    case 'some':
      return isCount(value) && value > 0 && value <= 9 ? null : 'a whole number from 1 to 9';
    case 'count':
      return isCount(value) ? null : 'a whole number, 0 or more';
    case 'switch':
      return typeof value === 'boolean' ? null : 'true or false';
    default:
      return kind.some((one) => one === value) ? null : kind.join(' or ');
  }
}

export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

export function isWindow(value: unknown): value is TimeWindow {
  if (!Array.isArray(value) || value.length !== 2) return false;
  const [earliest, latest] = value;
  return isCount(earliest) && isCount(latest) && earliest <= latest;
}

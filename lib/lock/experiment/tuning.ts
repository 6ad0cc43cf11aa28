// The knobs of a demo: settings that every demo has. A scenario keeps the settings and the outline that it was made
// from, so other settings make another scenario with the same title and the same faults. The page, its links and the
// search worker all make the same scenario from them.
// Left out: options that belong to one lock only (BackendOptions). Only the author can set those.
import { backends, lockIds } from '../backends/registry.ts';
import { lastsForever } from '../client/program.ts';
import { faultKinds } from '../faults/index.ts';
import { COMMON, optionsOf } from '../model/options.ts';
import { FOREVER } from '../model/time.ts';
import type {
  Backend,
  BackendOptions,
  FaultKind,
  FaultRule,
  NodeId,
  Program,
  PropertyId,
  Scenario,
} from '../types/index.ts';
import { type Choices, USUAL } from './choices.ts';
import { settingTexts, writeChoices } from './choices-text.ts';
import {
  checked,
  type Experiment,
  SILENCING,
  scenarioOf,
  whyOptionsConflict,
  whyPropertyDoesNotApply,
} from './experiment.ts';
import { type FaultChoice, isReturn, targetsOf } from './experiment-faults.ts';
import { ABOUT_LOCKS, ACQUIRE, CHECK, code, type ProgramOutline, RELEASE } from './experiment-program.ts';
import { renewsEvery } from './heartbeats.ts';

export const KNOBS = [
  'lock',
  'clients',
  'ttl',
  'renew',
  'hold',
  'fence',
  'release',
  'network',
  'faults',
] as const satisfies readonly (keyof Choices)[];

/**
 * Keeps the settings with the scenario. Values that were computed from other settings are written out, so that they
 * stay when a knob is turned.
 */
export function withSettings(scenario: Scenario, choices: Choices, outline: ProgramOutline): Scenario {
  // The deadline follows the lease, unless the author has chosen one.
  const { release: _, renewDeadline: __, timeout, onTimeout, ...computed } = scenario.options ?? {};
  const { renewDeadline } = choices.options;
  const options = renewDeadline === undefined ? computed : { ...computed, renewDeadline };
  const patience = timeout === undefined || timeout >= FOREVER ? {} : { timeout, onTimeout: onTimeout ?? 'give-up' };
  const faults = choices.faults.map((fault, index): FaultChoice => {
    const { lasts, by, targets } = scenario.faults[index] as FaultRule;
    const length = fault.lasts ?? lasts?.[0] ?? by?.[0];
    return {
      ...fault,
      ...(length === undefined ? {} : { lasts: length }),
      ...(isReturn(fault) ? { target: targets } : {}),
    };
  });
  const renew = renewsEvery(choices) ?? 'none';
  return {
    ...scenario,
    madeFrom: { choices: { ...choices, renew, options: { ...options, ...patience }, faults }, outline },
  };
}

/** The demo with other settings. With its own settings it is the very same scenario. */
export function withChoices(scenario: Scenario, choices: Choices): Experiment {
  const { madeFrom } = scenario;
  if (!madeFrom) return { kind: 'refused', why: `'${scenario.id}' keeps no settings` };
  const before = madeFrom.choices;
  const limit = whyBeyondLimits(before, choices);
  if (limit !== null) return { kind: 'refused', why: limit };
  if (writeChoices(choices, 'address', before).length === 0) return { kind: 'scenario', scenario };

  const backend = backends[choices.lock] as Backend;
  const names = namesOf(scenario, choices.clients);
  const outline = outlineWith(madeFrom.outline, before, choices, backend);
  const settings: Choices = {
    ...withPossibleLocks(choices),
    options: optionsWith(before, choices, backend),
    faults: choices.faults.map((fault) => withPresentTargets(fault, scenario, names, choices.lock === before.lock)),
  };
  const once = scenario.expect['no-double-effect'] !== undefined;
  const made = scenarioOf(settings, backend, once ? 'no-double-effect' : 'no-lost-update', { outline, names });
  const options = optionsOf(made, backend);
  const conflict = whyOptionsConflict({ ...choices, renew: renewsEvery(choices) !== null }, backend, options);
  if (conflict !== null) return { kind: 'refused', why: conflict };
  // The author's number of states and script apply only to the original.
  const { states: _, script: __, searchOn: ___, madeFrom: ____, ...story } = scenario;
  // These name parts of the author's lock.
  const { lock: _lock, expires: _expires, servers: _servers, ...words } = scenario.words ?? {};
  const [first] = Object.values(made.clients);
  return checked(
    {
      ...story,
      ...(choices.lock !== before.lock && scenario.words && { words }),
      backend: made.backend,
      options: made.options ?? {},
      // A new client starts at the same time as the first.
      clients: Object.fromEntries(
        names.map((id) => [id, (id in scenario.clients ? made.clients[id] : first) as Program]),
      ),
      resource: made.resource,
      network: made.network,
      ...(made.noResending ? { noResending: true } : {}),
      faults:
        choices.clients === before.clients ? made.faults : made.faults.map((rule) => clientsFirst(rule, before, names)),
      expect: applicableProperties(scenario, backend, options),
      ...(scenario.groups ? { groups: groupsWith(scenario.groups, names) } : {}),
    },
    backend,
  );
}

/** The author's values may be beyond the limits, and stay possible. */
function whyBeyondLimits(before: Choices, choices: Choices): string | null {
  if (!lockIds.includes(choices.lock)) return `there is no lock '${choices.lock}'; there are ${lockIds.join(', ')}`;
  for (const name of KNOBS) {
    const { write, read, expected } = settingTexts[name] as (typeof settingTexts)['ttl'];
    const texts = write(choices[name] as number, 'address');
    const asBefore = texts.join() === write(before[name] as number, 'address').join();
    if (!asBefore && read(texts, 'address') === undefined) return `${name} must be ${expected('address')}`;
  }
  return null;
}

/** The second lock has no knob, so it is dropped where a client cannot take one. */
function withPossibleLocks(choices: Choices): Choices {
  const { twoLocks, ...oneLock } = choices;
  const { locks, onlyOneLock } = backends[choices.lock] ?? {};
  return twoLocks && (locks === false || onlyOneLock) ? oneLock : choices;
}

/** A, B, C; or r1, r2, r3. */
function namesOf({ clients }: Scenario, count: number): readonly NodeId[] {
  const old = Object.keys(clients);
  const [first = 'A'] = old;
  const next = (index: number) => (/\d$/.test(first) ? first.replace(/\d+$/, `${index + 1}`) : 'ABCD'.charAt(index));
  return Array.from({ length: count }, (_, index) => old[index] ?? next(index));
}

function groupsWith(groups: NonNullable<Scenario['groups']>, names: readonly NodeId[]): Scenario['groups'] {
  const fresh = names.filter((id) => !Object.values(groups).flat().includes(id));
  const entries = Object.entries(groups).map(([group, ids], at, { length }) => {
    const added = fresh.filter((_, index) => index % length === at);
    return [group, [...ids.filter((id) => names.includes(id)), ...added]] as const;
  });
  return Object.fromEntries(entries.filter(([, ids]) => ids.length > 0));
}

function outlineWith(outline: ProgramOutline, before: Choices, choices: Choices, backend: Backend): ProgramOutline {
  const isMoved = choices.lock !== before.lock;
  const hadLock = outline.steps.some(({ op }) => op === 'acquire');
  const locks = backend.locks !== false && (hadLock || (isMoved && choices.lock !== 'none'));
  let steps = outline.steps.filter(({ op }) => locks || !ABOUT_LOCKS.includes(op));
  if (locks && !hadLock) steps = [ACQUIRE, ...steps, RELEASE];
  if (choices.hold > 0 && !steps.some(({ op }) => op === 'work')) {
    const place = steps.findLastIndex(({ op }) => op === 'acquire' || op === 'read') + 1;
    steps = steps.toSpliced(place, 0, { op: 'work', text: 'await work();' });
  }
  const blind = `await redis.del('${outline.key ?? 'lock'}');`;
  const unchecked = backend.id.startsWith('red') ? blind : 'await lock.delete();';
  const release = choices.release === 'blind' ? { ...RELEASE, text: unchecked } : RELEASE;
  const check = outline.endsWhenExpired ? { ...CHECK, text: code`if (!${'held'}.stillMine()) return;` } : CHECK;
  // Code that names one product would be wrong for another.
  const plain = isMoved ? [ACQUIRE, check, release] : choices.release === before.release ? [] : [release];
  return { ...outline, steps: steps.map((step) => plain.find(({ op }) => op === step.op) ?? step) };
}

/** The timeout must be long enough for a slow answer. If a new fault can prevent an answer, it must not be infinite. */
function optionsWith(before: Choices, choices: Choices, backend: Backend): Partial<BackendOptions> {
  const isMoved = choices.lock !== before.lock;
  const kept = Object.fromEntries(
    Object.entries(choices.options).filter(([name]) => !isMoved || COMMON.some((common) => common === name)),
  );
  const { timeout, onTimeout } = optionsOf({ network: choices.network, options: kept }, backend);
  const enough = 2 * choices.network[1] + 2;
  const had = (kind: FaultKind) => !isMoved && before.faults.some((fault) => fault.kind === kind);
  if (timeout >= FOREVER) {
    const isSilenced = choices.faults.some(({ kind }) => SILENCING.includes(kind) && !had(kind));
    return { ...kept, ...(isSilenced ? { timeout: enough, onTimeout: 'ask-whose' } : { timeout, onTimeout }) };
  }
  const isSlower = choices.network.join() !== before.network.join();
  return { ...kept, timeout: isSlower ? Math.max(timeout, enough) : timeout, onTimeout };
}

/** Removes clients that are gone and other locks' servers from the targets. With none left, it has its usual ones. */
function withPresentTargets(
  fault: FaultChoice,
  { clients }: Scenario,
  names: readonly NodeId[],
  isSameLock: boolean,
): FaultChoice {
  const { target: _, ...rest } = fault;
  const targets = targetsOf(fault) ?? [];
  const old = Object.keys(clients);
  const servers = targets.filter((id) => !old.includes(id));
  if (targets.length === 0 || (servers.length > 0 && !isSameLock)) return rest;
  const hadEveryClient = old.length > 1 && old.every((id) => targets.includes(id));
  const present = [...names.filter((id) => hadEveryClient || targets.includes(id)), ...servers];
  const [first, ...more] = present;
  if (first === undefined) return { kind: fault.kind, atMost: fault.atMost };
  return { ...rest, target: more.length === 0 ? first : present };
}

/** Puts the clients first. Addresses number the possible moves, and those of earlier releases depend on this order. */
function clientsFirst(rule: FaultRule, { faults }: Choices, names: readonly NodeId[]): FaultRule {
  if (!faults.some(({ kind }) => kind === rule.kind)) return rule;
  const isClient = (id: NodeId) => names.includes(id);
  return { ...rule, targets: [...rule.targets.filter(isClient), ...rule.targets.filter((id) => !isClient(id))] };
}

/** The author's properties that apply to this lock. If none does, a property that applies to every lock. */
function applicableProperties({ expect }: Scenario, backend: Backend, options: BackendOptions): Scenario['expect'] {
  const kept = Object.entries(expect).filter(
    ([id]) => whyPropertyDoesNotApply(id as PropertyId, backend, options) === null,
  );
  return kept.length > 0 ? Object.fromEntries(kept) : { 'no-lost-update': 'holds' };
}

/** Whether its clients use a lock. */
export function takesLock({ clients }: Scenario): boolean {
  return Object.values(clients).some(({ lines }) => lines.some(({ run }) => run.op === 'acquire'));
}

/** Whether its lock ends by itself if the holder is silent. */
export function hasLease(scenario: Scenario): boolean {
  const backend = backends[scenario.backend];
  const endless = Object.values(scenario.clients).some(lastsForever);
  return backend !== undefined && takesLock(scenario) && !endless && backend.expires(optionsOf(scenario, backend));
}

export function faultCount({ faults }: Choices, kind: FaultKind): number {
  return faults.find((fault) => fault.kind === kind)?.atMost ?? 0;
}

/** Sets the number of faults of a kind. A new fault has its details from `known`, or else the usual ones. */
export function withFaultCount(choices: Choices, kind: FaultKind, atMost: number, known = choices.faults): Choices {
  const byKind = new Map(choices.faults.map((fault) => [fault.kind, fault]));
  const details = byKind.get(kind) ?? known.find((fault) => fault.kind === kind);
  if (atMost > 0) byKind.set(kind, { ...details, kind, atMost });
  else byKind.delete(kind);
  const order = [...new Set([...known.map((fault) => fault.kind), ...faultKinds])];
  return { ...choices, faults: order.flatMap((next) => byKind.get(next) ?? []) };
}

/**
 * The nearest settings that do not conflict, after a knob was turned. For example, a lock without tokens cannot fence,
 * and a shorter lease must be renewed sooner. `notes` has a sentence for each other setting that had to change.
 */
export function nearestPossible(
  asked: Choices,
  make: (choices: Choices) => Experiment,
): { readonly choices: Choices; readonly notes: readonly string[] } {
  const notes: string[] = [];
  let choices = asked;
  const adjust = (change: Partial<Choices>, note: string) => {
    choices = { ...choices, ...change };
    notes.push(note);
  };
  const faultless = (change: Partial<Choices>) => make({ ...choices, faults: [], ...change });
  const fits = (change: Partial<Choices>) => faultless(change).kind === 'scenario';
  const simplest = { release: 'safe', fence: 'none', renew: 'none' } as const;
  if (choices.ttl >= FOREVER && !fits(simplest) && fits({ ...simplest, ttl: USUAL.ttl })) {
    adjust({ ttl: USUAL.ttl }, 'This lock always expires, so it has a lease again.');
  }
  if (withPossibleLocks(choices) !== choices) {
    choices = withPossibleLocks(choices);
    notes.push('A client cannot take two locks here.');
  }
  if (choices.release === 'blind' && !fits({ fence: 'none', renew: 'none' })) {
    adjust({ release: 'safe' }, 'This lock checks the owner on release, so a release cannot be blind.');
  }
  if ((renewsEvery(choices) ?? 0) >= choices.ttl) {
    const sooner = Math.floor(choices.ttl / 3);
    const note = 'The heartbeat interval was shortened to fit within the lease.';
    adjust({ renew: sooner > 0 ? sooner : 'none' }, note);
  }
  if (renewsEvery(choices) !== null && !fits({ fence: 'none' }) && fits({ fence: 'none', renew: 'third' })) {
    adjust({ renew: 'third' }, 'The heartbeat interval was shortened to one that this lock accepts.');
  }
  if (renewsEvery(choices) !== null && !fits({ fence: 'none' }) && fits({ fence: 'none', renew: 'none' })) {
    adjust({ renew: 'none' }, 'There is no lease or session to renew here.');
  }
  const unfenced = choices.fence === 'none' || fits({}) ? null : faultless({ fence: 'none' });
  if (unfenced?.kind === 'scenario') {
    const backend = backends[choices.lock] as Backend;
    const why = backend.holdsData?.(optionsOf(unfenced.scenario, backend))
      ? 'The data is stored with the lock and needs no token'
      : 'There are no tokens here that a store could compare';
    adjust({ fence: 'none' }, `${why}, so nothing is checked.`);
  }
  if (!fits({}) || make(choices).kind === 'scenario') return { choices, notes };
  const faults: FaultChoice[] = [];
  for (const fault of choices.faults) {
    const tried = make({ ...choices, faults: [...faults, fault] });
    if (tried.kind === 'scenario') faults.push(fault);
    else notes.push(`The “${fault.kind}” fault cannot happen here: ${tried.why}.`);
  }
  return { choices: { ...choices, faults }, notes };
}

// The design that the template's blanks describe, and the blanks that a choice on the design screen leads to.
import { type Check, checkNames, type Design, isLeased, locks, withinLeaseLimits } from '../attack/design.ts';
import { checkChoice, type DesignChoice, lockChoice } from '../design/choices.ts';
import type { DesignWords } from '../design/diagram.ts';
import { parseBlanks, type TypedAnswer } from './blanks-url.ts';
import { type Blanks, type LockId, lockIds, lockKind, lockWords } from './template.ts';

/** The template and the engine both list these checks among their locks. */
export const locklessChecks: Readonly<Record<string, Check>> = {
  'conditional-update': 'conditional',
  'unique-constraint': 'unique',
  'idempotency-key': 'idempotency-key',
  'atomic-counter': 'atomic',
};

/** The checks that can stand beside a lock. No blank holds them: the attack gets them, and the grader the words. */
export const besideChecks: readonly Check[] = [...Object.values(locklessChecks), 'owner'];

export type TemplateState = { readonly typed: TypedAnswer; readonly beside: Check };

const isToken = (fencing: string | null): boolean => fencing === 'writes' || fencing === 'seal';

export function designOfBlanks(blanks: Pick<Blanks, 'lock' | 'ttlSeconds' | 'heartbeatSeconds' | 'fencing'>): Design {
  const { ttlSeconds, heartbeatSeconds, fencing } = blanks;
  const lock = locks.find((id) => id === blanks.lock) ?? 'none';
  const leaseSeconds = isLeased(lock) && ttlSeconds ? withinLeaseLimits(ttlSeconds) : null;
  const renews = isLeased(lock) && !!heartbeatSeconds;
  const check = locklessChecks[blanks.lock ?? 'none'] ?? (isToken(fencing) ? 'token' : 'none');
  return {
    lock,
    leaseSeconds,
    renews,
    renewSeconds: renews ? withinLeaseLimits(heartbeatSeconds) : undefined,
    check,
    said: null,
  };
}

export const withCheckBeside = (design: Design, check: Check): Design =>
  design.lock !== 'none' && design.check === 'none' ? { ...design, check } : design;

export const designOfState = ({ typed, beside }: TemplateState): Design =>
  withCheckBeside(designOfBlanks(parseBlanks(typed)), beside);

/** “Seal” is a token that a new holder writes before it reads. */
type StoreCheck = Check | 'seal';

function fencingFor(lock: LockId, check: StoreCheck): string {
  if (check === 'token') return 'writes';
  if (check === 'seal') return 'seal';
  if (lockKind(lock) !== 'lease') return '';
  return check === 'none' || check === 'owner' ? 'none' : 'not-needed';
}

function stateWith({ typed }: TemplateState, lock: LockId, check: StoreCheck): TemplateState {
  const alone = lockIds.find((id) => locklessChecks[id] === check) ?? 'none';
  // A lease's numbers mean nothing, or something else, without the lease.
  const dropsLease = lockKind(parseBlanks(typed).lock) === 'lease' && lockKind(lock) !== 'lease';
  return {
    typed: {
      ...typed,
      ...(dropsLease && { ttl: '', heartbeat: '', outage: '' }),
      lock: lock === 'none' ? alone : lock,
      fencing: fencingFor(lock, check),
    },
    beside: (lock !== 'none' && besideChecks.find((one) => one === check)) || 'none',
  };
}

export function choicesOfTemplate(
  state: TemplateState,
  words: Pick<DesignWords, 'writes'>,
): readonly DesignChoice<TemplateState>[] {
  const design = designOfState(state);
  const lock = lockIds.find((id) => id === design.lock) ?? 'none';
  const check = design.check === 'token' && state.typed.fencing === 'seal' ? 'seal' : design.check;
  const offered = besideChecks.filter((one) => one !== 'owner' || lock !== 'none');
  return [
    lockChoice(
      lock,
      lockIds.filter((id) => !locklessChecks[id]),
      (id) => lockWords[id].label,
      (id) => stateWith(state, id, check),
    ),
    checkChoice<StoreCheck, TemplateState>(
      words,
      check,
      ['none', 'conditional', 'token', 'seal', ...offered],
      (id) => (id === 'seal' ? 'token, sealed before reading' : checkNames[id]),
      (id) => stateWith(state, lock, id),
    ),
  ];
}

/** A form without script posts the store's check apart from the blanks that hold it. */
export function withStoreCheck<Typed extends TypedAnswer>(typed: Typed, posted: string): Typed {
  const state = { typed, beside: 'none' } as const;
  const [, choice] = choicesOfTemplate(state, { writes: '' });
  const option = choice?.options.find(({ value }) => value === posted && value !== choice.value);
  return { ...typed, ...option?.leadsTo.typed };
}

// The blanks in an address, in a posted form and in a saved attempt. The wizard links to a question with these names,
// "try again" sends a whole answer in them, and the plain form posts them without script. A value that makes no sense
// is left blank, because the learner sees the form and can fill it in.
import { type BlankName, type Blanks, costIds, emptyBlanks, fencingIds, lockIds, outageIds } from './template.ts';

export const maxUseCase = 80;
export const maxReason = 600;
export const maxNotes = 1200;
const maxSeconds = 86_400;

type Values = { get(name: string): unknown };
type Given = Values | Readonly<Record<string, unknown>>;

/** Old links, drafts and saved attempts have the old id of the Kubernetes Lease. */
export const currentLockId = (id: string): string => (id === 'k8s-lease' ? 'kubernetes-lease' : id);

function oneOf<T extends string>(ids: readonly T[], value: string): T | null {
  return ids.find((id) => id === value) ?? null;
}

/** Decimal seconds with at most two places, without a sign or an exponent. */
export function parseSeconds(value: string, atLeast: number): number | null {
  if (!/^\d{1,5}(\.\d{1,2})?$/.test(value)) return null;
  const seconds = Number(value);
  return seconds >= atLeast && seconds <= maxSeconds ? seconds : null;
}

function text(value: string, maxLength: number): string {
  const tidy = value.replace(/\r\n?/g, '\n').trim();
  return tidy.length <= maxLength ? tidy : '';
}

export function parseBlanks(given: Given): Blanks {
  const read = (name: string): string => {
    const value =
      typeof given.get === 'function' ? (given as Values).get(name) : (given as Record<string, unknown>)[name];
    // A name given twice arrives as a list; the first one counts.
    const first: unknown = Array.isArray(value) ? value[0] : value;
    return typeof first === 'string' ? first : '';
  };
  return {
    useCase: text(read('useCase'), maxUseCase).replace(/\s+/g, ' '),
    cost: oneOf(costIds, read('cost').trim()),
    check: text(read('check'), maxReason),
    lock: oneOf(lockIds, currentLockId(read('lock').trim())),
    reason: text(read('reason'), maxReason),
    ttlSeconds: parseSeconds(read('ttl').trim(), 0.01),
    heartbeatSeconds: parseSeconds(read('heartbeat').trim(), 0),
    fencing: oneOf(fencingIds, read('fencing').trim()),
    outage: oneOf(outageIds, read('outage').trim()),
    notes: text(read('notes'), maxNotes),
  };
}

/** The blanks as a form holds them. */
export type TypedAnswer = Readonly<Record<BlankName, string>>;

export function typedOf(blanks: Blanks): TypedAnswer {
  return {
    useCase: blanks.useCase,
    cost: blanks.cost ?? '',
    check: blanks.check,
    lock: blanks.lock ?? '',
    reason: blanks.reason,
    ttl: String(blanks.ttlSeconds ?? ''),
    heartbeat: String(blanks.heartbeatSeconds ?? ''),
    fencing: blanks.fencing ?? '',
    outage: blanks.outage ?? '',
    notes: blanks.notes,
  };
}

export function serialiseBlanks(blanks: Blanks): string {
  return new URLSearchParams(Object.entries(typedOf(blanks)).filter(([, value]) => value !== '')).toString();
}

export const isEmpty = (blanks: Blanks): boolean =>
  (Object.keys(emptyBlanks) as (keyof Blanks)[]).every((name) => blanks[name] === emptyBlanks[name]);

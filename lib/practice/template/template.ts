// The answer template as data: the blanks that a learner fills, and the paragraph they would say. It follows the
// lesson: what two at once would mean, how the store refuses the second, then the lock. The caller brings the words of
// the question.
import { sayDuration } from '../clock.ts';

export const useCaseIds = ['booking', 'payments', 'leader', 'cron', 'rate-limit', 'file'] as const;
export type UseCaseId = (typeof useCaseIds)[number];

export const costIds = ['waste', 'harm'] as const;
type CostId = (typeof costIds)[number];
export const costWords: Readonly<Record<CostId, string>> = { waste: 'only waste work', harm: 'give a wrong result' };

export const outageIds = ['stop', 'continue'] as const;
type OutageId = (typeof outageIds)[number];
export const outageWords: Readonly<Record<OutageId, string>> = {
  stop: 'stop and wait',
  continue: 'continue without it',
};

export const lockIds = [
  'none',
  'conditional-update',
  'unique-constraint',
  'idempotency-key',
  'atomic-counter',
  'queue',
  'sql',
  'advisory',
  'serializable',
  'spanner',
  'lease-row',
  'redis',
  'redlock',
  'zookeeper',
  'etcd',
  'kubernetes-lease',
  'raft-log',
] as const;
export type LockId = (typeof lockIds)[number];

export const fencingIds = ['none', 'writes', 'seal', 'not-possible', 'not-needed'] as const;
export type FencingId = (typeof fencingIds)[number];

/** What stops the second request: nothing, a check in the resource, an order, a transaction, or a lease. */
export const lockKinds = ['nothing', 'own-check', 'order', 'transaction', 'lease'] as const;
export type LockKind = (typeof lockKinds)[number];

export type Blanks = {
  /** A short phrase after "For …". The question and the wizard both provide one. */
  readonly useCase: string;
  /** What two at once would mean. */
  readonly cost: CostId | null;
  /** How the store refuses the second, in the learner's words. */
  readonly check: string;
  readonly lock: LockId | null;
  readonly reason: string;
  /** Null while the blank is empty. */
  readonly ttlSeconds: number | null;
  /** Null while the blank is empty; 0 means "no renewal". */
  readonly heartbeatSeconds: number | null;
  readonly fencing: FencingId | null;
  /** What happens while the lock service is down. */
  readonly outage: OutageId | null;
  /** Added after the template's own sentences. */
  readonly notes: string;
};

/** What a question calls the protected resource, with a lower-case article: "the bookings table". */
export type TemplateWords = { readonly resource?: string };

export const blankNames = [
  'useCase',
  'cost',
  'check',
  'lock',
  'reason',
  'ttl',
  'heartbeat',
  'fencing',
  'outage',
  'notes',
] as const;
export type BlankName = (typeof blankNames)[number];

/** A part of the paragraph. `blank` names the blank it comes from, `open` says that this blank is still empty. */
export type TemplatePiece = { readonly text: string; readonly blank?: BlankName; readonly open?: boolean };

export const emptyBlanks: Blanks = {
  useCase: '',
  cost: null,
  check: '',
  lock: null,
  reason: '',
  ttlSeconds: null,
  heartbeatSeconds: null,
  fencing: null,
  outage: null,
  notes: '',
};

export const gap = '[…]';

type LockWords = {
  readonly label: string;
  readonly spoken: string;
  readonly kind: LockKind;
  /** The source of the fencing token; only for locks that grant something. */
  readonly token?: string;
  /** What a TTL means for a choice that is no lease. */
  readonly expiry?: string;
};

export const lockWords: Readonly<Record<LockId, LockWords>> = {
  none: { label: 'Nothing at all', spoken: 'no lock at all', kind: 'nothing' },
  'conditional-update': {
    label: 'Conditional write (WHERE, ETag)',
    spoken: 'a conditional write instead of a lock',
    expiry: 'A hold expires after',
    kind: 'own-check',
  },
  'unique-constraint': {
    label: 'Unique constraint',
    spoken: 'a unique constraint instead of a lock',
    expiry: 'An unfinished claim expires after',
    kind: 'own-check',
  },
  'idempotency-key': {
    label: 'Idempotency key',
    spoken: 'an idempotency key instead of a lock',
    expiry: 'The key is kept for',
    kind: 'own-check',
  },
  'atomic-counter': {
    label: 'Atomic counter',
    spoken: 'an atomic counter instead of a lock',
    expiry: 'The counter expires after',
    kind: 'own-check',
  },
  queue: {
    label: 'Queue, one consumer per key',
    spoken: 'a queue with one consumer per key instead of a lock',
    kind: 'order',
    token: 'the generation of its partition assignment',
  },
  sql: {
    label: 'Row lock (SELECT FOR UPDATE)',
    spoken: 'a row lock in the database',
    kind: 'transaction',
    token: 'the next value of a version column',
  },
  advisory: {
    label: 'Advisory lock',
    spoken: 'an advisory lock in the database',
    kind: 'transaction',
    token: 'the next value of a version column',
  },
  serializable: {
    label: 'Serializable transaction',
    spoken: 'a serializable transaction instead of a lock',
    kind: 'transaction',
    token: 'the next value of a version column',
  },
  spanner: {
    label: 'Spanner transaction',
    spoken: 'a read-write transaction in Spanner',
    kind: 'transaction',
    token: 'the next value of a version column',
  },
  'lease-row': {
    label: 'Lease row in SQL',
    spoken: 'a lease row in the database',
    kind: 'lease',
    token: 'a counter stored in the lease row',
  },
  redis: { label: 'Redis (SET NX PX)', spoken: 'a Redis lock', kind: 'lease', token: 'a number from an INCR counter' },
  redlock: {
    label: 'Redlock (five Redis masters)',
    spoken: 'Redlock on five Redis masters',
    kind: 'lease',
    token: 'a number from a separate counter',
  },
  zookeeper: { label: 'ZooKeeper', spoken: 'a ZooKeeper lock', kind: 'lease', token: 'the zxid of its znode' },
  etcd: { label: 'etcd', spoken: 'an etcd lock', kind: 'lease', token: 'the revision of its key' },
  'kubernetes-lease': {
    label: 'Kubernetes Lease',
    spoken: 'a Kubernetes Lease',
    kind: 'lease',
    token: 'an epoch that I increment at each takeover',
  },
  'raft-log': {
    label: 'Your own service (Raft log)',
    spoken: 'leases stored in a Raft log',
    kind: 'lease',
    token: 'the log index of its grant',
  },
};

export const fencingWords: Readonly<Record<FencingId, string>> = {
  writes: 'Token checked on every write',
  seal: 'Token written before reading (seal)',
  'not-needed': 'Not needed here',
  'not-possible': 'Not possible: resource cannot check',
  none: 'No fencing',
};

export function lockKind(lock: LockId | null): LockKind | null {
  return lock === null ? null : lockWords[lock].kind;
}

const wordsPerMinute = 150;

export function speakingSeconds(paragraph: string): number {
  const words = paragraph.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
  return Math.round((words * 60) / wordsPerMinute);
}

export const capitalised = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);
const collapsed = (text: string) => text.replace(/\s+/g, ' ').trim();

/** "Because It is fast." → "it is fast": the reason is in the middle of a sentence. Names keep their capital. */
function asClause(reason: string): string {
  const bare = collapsed(reason)
    .replace(/^because\b[\s,:]*/i, '')
    .replace(/[\s.,;:…!?]+$/u, '');
  return bare.replace(/^(A|An|The|It|Its|This|That|We|You|They|There|If|When|One|Two|Only|No|Each|Every)\b/, (word) =>
    word.toLowerCase(),
  );
}

/** "For booking a seat." → "booking a seat". */
const asPhrase = (useCase: string) =>
  collapsed(useCase)
    .replace(/^for\b\s*/i, '')
    .replace(/[\s.,;:…!?]+$/u, '');

function asSentence(notes: string): string {
  const text = capitalised(collapsed(notes));
  return text === '' || /[.?!…]["')\]]*$/u.test(text) ? text : `${text}.`;
}

type Part = string | TemplatePiece;
const said = (blank: BlankName, text: string | null): TemplatePiece =>
  text === null || text === '' ? { text: gap, blank, open: true } : { text, blank };

function leaseSentence(blanks: Blanks): Part[] {
  const ttl = said('ttl', blanks.ttlSeconds === null ? null : sayDuration(blanks.ttlSeconds));
  const subject: Part[] =
    blanks.lock === 'zookeeper'
      ? ['The session timeout would be ', ttl]
      : blanks.lock === 'kubernetes-lease' || blanks.lock === 'lease-row' || blanks.lock === 'raft-log'
        ? ['The lease would last ', ttl]
        : ['The lock would have a TTL of ', ttl];
  if (blanks.heartbeatSeconds === 0) {
    return [...subject, ' ', said('heartbeat', 'without renewal'), ', so the work must end well before that.'];
  }
  const every = said('heartbeat', blanks.heartbeatSeconds === null ? null : sayDuration(blanks.heartbeatSeconds));
  return [...subject, ', with a heartbeat every ', every, '. If renewal fails, the holder stops working.'];
}

/** Why each alternative needs no token. */
function ownRefusal({ lock, cost, check }: Blanks, resource: string): string {
  if (lock === 'conditional-update') return 'the write itself checks that nothing has changed since I read the data';
  if (lock === 'unique-constraint') return 'the database refuses a second row, however late it arrives';
  if (lock === 'idempotency-key') return 'a retry gets the stored result instead of running again';
  if (lock === 'atomic-counter') return 'the read and the write are one atomic step';
  if (lock === 'queue') return 'one consumer handles all requests for a key in order';
  if (lock === 'serializable') return 'the database aborts a conflicting transaction before it can commit';
  if (lockKind(lock) === 'transaction') return 'losing the lock also aborts the transaction';
  if (cost === 'waste' && check === '') return 'a late write does no harm';
  return `${resource} refuses a late write by itself`;
}

function fencingSentences(blanks: Blanks, resource: string): Part[][] {
  const { fencing, lock } = blanks;
  const mark = (text: string) => said('fencing', text);
  if (fencing === null) {
    // Without a lease, an empty fencing blank needs no sentence.
    const leaseOrOpen = lock === null || lockKind(lock) === 'lease';
    return leaseOrOpen ? [['If a holder pauses and wakes up too late, ', said('fencing', null), '.']] : [];
  }
  if (fencing === 'none') return [['I would ', mark('not use fencing tokens'), '.']];
  if (fencing === 'not-needed') {
    return [['I need ', mark('no fencing token'), ` because ${ownRefusal(blanks, resource)}.`]];
  }
  if (fencing === 'not-possible') {
    return [
      [`${capitalised(resource)} `, mark('cannot check a fencing token'), ', so the work has to be safe to retry.'],
    ];
  }
  const token = lock === null ? null : (lockWords[lock].token ?? null);
  const opening: Part[] =
    token === null && lock !== null
      ? ['Each writer carries a ', mark('fencing token'), '. ']
      : [
          'To handle pauses and late packets, each holder gets a ',
          mark('fencing token'),
          ...(token === null ? [] : [`, ${token}`]),
          '. ',
        ];
  const check: Part[] = [
    ...opening,
    `${capitalised(resource)} rejects any write with a lower token than the highest it has seen.`,
  ];
  if (fencing === 'writes') return [check];
  return [
    check,
    ['A new holder ', mark('seals first'), `: it writes its token to ${resource} before it reads anything.`],
  ];
}

const twoAtOnce = ', two at once would ';

function openingSentences({ useCase, cost, check }: Blanks): Part[][] {
  const first = ['For ', said('useCase', asPhrase(useCase)), twoAtOnce, said('cost', cost && costWords[cost]), '.'];
  // A harmless duplicate does not have to be refused.
  if (cost === 'waste' && check === '') return [first];
  return [first, ['To refuse the second one, ', said('check', asClause(check)), '.']];
}

function lockSentences(blanks: Blanks, resource: string): Part[][] {
  const { ttlSeconds, outage } = blanks;
  const lock = blanks.lock && lockWords[blanks.lock];
  const choice = [
    'I’d use ',
    said('lock', lock?.spoken ?? null),
    ' because ',
    said('reason', asClause(blanks.reason)),
    '.',
  ];
  const fencing = fencingSentences(blanks, resource);
  if (lock === null || lock.kind === 'lease') {
    const ending = ['If the lock service is down, we ', said('outage', outage && outageWords[outage]), '.'];
    return [choice, leaseSentence(blanks), ...fencing, ending];
  }
  if (lock.expiry === undefined || ttlSeconds === null) return [choice, ...fencing];
  return [choice, [`${lock.expiry} `, said('ttl', sayDuration(ttlSeconds)), '.'], ...fencing];
}

/** The paragraph in parts, so that a page can mark the blanks and show which are still empty. */
export function pieces(blanks: Blanks, words: TemplateWords = {}): readonly TemplatePiece[] {
  const sentences = [...openingSentences(blanks), ...lockSentences(blanks, words.resource ?? 'the resource')];
  const notes = asSentence(blanks.notes);
  if (notes !== '') sentences.push([said('notes', notes)]);
  return sentences.flatMap((sentence, at) => [
    ...(at === 0 ? [] : [{ text: ' ' }]),
    ...sentence.map((part): TemplatePiece => (typeof part === 'string' ? { text: part } : part)),
  ]);
}

/** The blanks that the template did not have yet when this paragraph was saved. */
export const blanksAddedSince = (paragraph: string): readonly BlankName[] =>
  paragraph.includes(twoAtOnce) ? [] : ['cost', 'check', 'outage'];

/** A saved paragraph in parts. It may come from an older template, so the blanks are looked up in its wording. */
export function savedPieces(paragraph: string, blanks: Blanks, words: TemplateWords = {}): readonly TemplatePiece[] {
  const found: TemplatePiece[] = [];
  let rest = paragraph;
  const added = blanksAddedSince(paragraph);
  for (const piece of pieces(blanks, words)) {
    if (piece.blank && added.includes(piece.blank)) continue;
    const at = rest.indexOf(piece.text);
    // Fixed wording only counts in its own place, because the learner may have typed the same words later.
    if (at < 0 || (at > 0 && piece.blank === undefined)) continue;
    found.push({ text: rest.slice(0, at) }, piece);
    rest = rest.slice(at + piece.text.length);
  }
  return [...found, { text: rest }].filter(({ text }) => text !== '');
}

export function assemble(blanks: Blanks, words: TemplateWords = {}): string {
  return pieces(blanks, words)
    .map((piece) => piece.text)
    .join('');
}

// The choices of the design screen as data. Each option carries the design that it leads to.
import { shortDuration } from '#lib/units.ts';
import {
  type Check,
  checkNames,
  checks,
  type Design,
  isCacheRefresh,
  isLeased,
  lacksLock,
  leaseName,
  lockNames,
  locks,
  titled,
} from '../attack/design.ts';
import type { DesignWords } from './diagram.ts';

export type DesignOption<State> = {
  readonly value: string;
  readonly label: string;
  /** It is always in view. The others are under “More”. */
  readonly isCommon: boolean;
  readonly leadsTo: State;
};

export type DesignChoice<State> = {
  /** Its name in a form. */
  readonly name: string;
  readonly question: string;
  readonly value: string;
  /** It needs only half a row. */
  readonly isNarrow?: boolean;
  readonly options: readonly DesignOption<State>[];
};

type Labels = Readonly<Record<string, string>>;

/** `common` has the short labels of the options that are always in view. */
function choiceOf<Value>(
  asked: { readonly name: string; readonly question: string; readonly common: Labels },
  chosen: Value,
  among: readonly Value[],
  labelOf: (value: Value) => string,
  leadsTo: (value: Value) => Design,
): DesignChoice<Design> {
  const { name, question, common } = asked;
  const options = [...new Set([...among, chosen])].map((one) => {
    const value = String(one);
    return { value, label: common[value] ?? titled(labelOf(one)), isCommon: value in common, leadsTo: leadsTo(one) };
  });
  return { name, question, value: String(chosen), options };
}

const lengths: readonly number[] = [1, 5, 10, 15, 30, 60, 300, 600, 1800, 3600];

function numberChoices(design: Design): DesignChoice<Design>[] {
  const { leaseSeconds, renews, renewSeconds, quorum } = design;
  const lease = choiceOf<Design['leaseSeconds']>(
    { name: 'ttl', question: 'TTL', common: { 10: '10 s', 30: '30 s' } },
    leaseSeconds,
    [null, ...lengths, 'forever'],
    (length) => (length === null ? 'not said' : leaseName(length)),
    (length) => ({ ...design, leaseSeconds: length }),
  );
  const renewal = choiceOf<boolean | number>(
    { name: 'heartbeat', question: 'Heartbeat', common: { false: 'No', true: 'Yes' } },
    renews && (renewSeconds ?? true),
    [false, true, ...lengths],
    (every) => `every ${shortDuration(Number(every))}`,
    (every) => ({ ...design, renews: every !== false, renewSeconds: typeof every === 'number' ? every : undefined }),
  );
  const timing = [lease, renewal].map((choice) => ({ ...choice, isNarrow: true }));
  if (!quorum) return timing;
  const { needs, of } = quorum;
  const servers = choiceOf(
    { name: 'quorum', question: 'How many servers must agree?', common: {} },
    needs,
    Array.from({ length: of }, (_, at) => at + 1),
    (count) => `${count} of ${of}`,
    (count) => ({ ...design, quorum: { needs: count, of } }),
  );
  return [...timing, servers];
}

export function choicesOfDesign(design: Design, { writes }: DesignWords): readonly DesignChoice<Design>[] {
  const conditional = writes === 'sells' ? 'Still free' : 'Condition';
  return [
    choiceOf(
      { name: 'lock', question: 'Who goes first?', common: { none: 'No lock', redis: 'Redis', etcd: 'etcd' } },
      design.lock,
      locks.filter((lock) => !isCacheRefresh(lock)),
      (lock) => lockNames[lock],
      (lock) => ({ ...design, lock }),
    ),
    choiceOf<Check>(
      {
        name: 'store',
        question: 'What does the store check?',
        common: { none: 'Nothing', conditional, token: 'Token' },
      },
      design.check,
      ['none', 'conditional', ...checks],
      (check) => checkNames[check],
      (check) => ({ ...design, check }),
    ),
    ...(isLeased(design.lock) ? numberChoices(design) : []),
  ];
}

export function obstacleOf(design: Design): string | null {
  return lacksLock(design) ? 'This check needs a lock. Choose a lock, or another check.' : null;
}

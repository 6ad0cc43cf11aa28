// A design as a diagram: the lock on top, two clients, and the store with its check.
import type { Diagram, DiagramArrow } from '#lib/diagram/diagram.ts';
import { type Design, describeDesign, isLeased, isToken, leaseWords, lockNames, titled } from '../attack/design.ts';
import type { Target } from '../attack/target.ts';
import { type StoreWords, storeCheckOf } from './store-check.ts';

/** "server", "the seats table", "sells". */
export type DesignWords = Pick<Target, 'actor' | 'writes'> & StoreWords;

/** These keep requests apart only inside one process, so the clients share nothing. */
const localLocks: readonly string[] = ['mutex', 'single-flight'];

/** `lock` is added to the lock's name. The others replace the usual words. */
export type DiagramDetails = Partial<Readonly<Record<'lock' | 'acquire' | 'write' | 'check', string>>>;

export function diagramOfDesign(design: Design, words: DesignWords, details: DiagramDetails = {}): Diagram {
  const { actor, store, writes } = words;
  const { lock, check } = design;
  const isLocal = localLocks.includes(lock);
  const isShared = lock !== 'none' && !isLocal;
  const name = titled(lockNames[lock]);
  const lease = isLeased(lock) ? leaseWords(design) : [];
  const asks = ['queue', 'owner', 'background-writer'].includes(lock) ? 'hands over' : 'acquires';
  const write = check === 'client' ? `checks, then ${writes}` : isToken(check) ? `${writes} with token` : writes;
  const fromBoth = (to: string, label: string): DiagramArrow[] => ['a', 'b'].map((from) => ({ from, to, label }));
  return {
    title: describeDesign(design),
    caption: describeDesign(design),
    rows: ['lock', 'a b', 'store'],
    boxes: {
      lock: {
        name: [name, ...lease, details.lock].filter(Boolean).join(', '),
        look: isShared ? 'lock' : 'words',
        ...(check === 'owner' && { check: 'only its owner can release it' }),
      },
      a: { name: `${titled(actor)} A`, look: 'a' },
      b: { name: `${titled(actor)} B`, look: 'b' },
      store: {
        name: titled(store.replace(/^the /, '')),
        look: 'store',
        check: details.check ?? storeCheckOf(design, words),
      },
    },
    arrows: [
      ...(isShared ? fromBoth('lock', details.acquire ?? asks) : []),
      ...fromBoth('store', details.write ?? write),
    ],
  };
}

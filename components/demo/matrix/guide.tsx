// How to explain the matrix in an interview, and what it is based on. The lengths come from the experiment itself.

import { MATRIX_FAULTS, type MatrixFault, matrixRows, PLAIN, textOf, USUAL } from '#lib/lock/index.ts';
import { timeWords } from '#lib/story/terms.ts';
import { Panel } from './panel.tsx';

export function Guide() {
  return (
    <div className="prose">
      <h2 id="guide" className="mt-0!">
        How to read it in an interview
      </h2>
      <p>
        Read along a row. Start with <em>One holder at a time</em>: a pause breaks every lock that can expire, because a
        paused client cannot notice that its time is up. Fencing does not change that. The semaphore has two permits, so
        there the question is whether three clients can think they hold one.
      </p>
      <p>
        Then say what data you are protecting, and switch to <em>No write is lost</em>. Here fencing helps: a store that
        checks and records tokens refuses the late write. Fencing fails if a failover issues the same token twice, or if
        the lock has no tokens to compare.
      </p>
      <p>
        The approaches without a lock hold in every column. Mention them first: one rule in the database can be enough.
      </p>
      <p>
        Finally, <em>No client is stuck</em> shows why leases exist: if the holder of a plain mutex, or of a Redis lock
        without expiry, dies, the other clients wait forever. An orphan node in ZooKeeper and an undetected deadlock
        block them too, although no client has died.
      </p>
      <p>
        A tick only means that the search found no failure in this small experiment. It is not a proof for a real
        system. A cross is stronger: it comes with a run that you can replay.
      </p>
    </div>
  );
}

const { clients, ttl, hold } = USUAL;
const long = 2 * ttl;

const meanings: { readonly [trouble in MatrixFault]: string } = {
  'no fault': 'Nothing fails. Only the order of events varies.',
  'client pause': `One client freezes for ${long} s, then continues without noticing.`,
  'holder crash': 'One client crashes at any point and stays down.',
  'delayed message': `One message to or from a client takes ${long} s longer. No heartbeat keeps the lock meanwhile, as when a client stops waiting for its write.`,
  'lost reply': 'One reply from the lock service never arrives.',
  failover: 'The lock service loses its leader, and another takes over.',
  'clock jump': `One lock server’s clock jumps forward by ${long} s. If the clients time the lease, a client’s clock jumps instead.`,
  partition: `One client is cut off from the lock service for ${long} s but can still reach the store. Here the work takes ${long} s, and leases are renewed every third of the TTL. The client does not check its lease, and keeps working even if it learns that the lock is lost.`,
};

export function Bounds() {
  return (
    <Panel title="What was searched">
      <div id="bounds" className="prose">
        <p>
          {clients === 2 ? 'Two' : clients} clients each add one to a number: acquire, read, work for {hold} s, check
          the lease, write, release. A lease lasts {ttl} s and needs no renewal for such short work, and every message
          takes 1 s. The column’s fault happens at most once, at any step. “With fencing” means that the store checks
          and records the token on reads and writes. The search tries the moves in every order, but only at the earliest
          and latest time of each move. With “data outside”, a database’s sessions end after being idle for one lease,
          and its tokens come from a counter.
        </p>
        <dl className="grid grid-cols-[auto_1fr] gap-x-6 gap-y-1 font-sans text-[0.9375rem]">
          {MATRIX_FAULTS.map((trouble) => (
            <div key={trouble} className="col-span-2 grid grid-cols-subgrid border-b border-line py-1.5">
              <dt className="font-medium">{trouble}</dt>
              <dd>{meanings[trouble]}</dd>
            </div>
          ))}
        </dl>
        <p>Some rows differ from this experiment:</p>
        <ul>
          {matrixRows()
            .filter(({ legend }) => legend !== null)
            .map(({ row, title, legend }) => (
              <li key={row}>
                <strong>{title}.</strong> {textOf(legend ?? '', { ...PLAIN, time: (ms) => timeWords(ms, 1) })}
              </li>
            ))}
        </ul>
      </div>
    </Panel>
  );
}

// What `--help` says, for the lab and for each command.
import { FOREVER, faultKinds, lockIds, properties, settingTexts, USUAL } from '#lib/lock/index.ts';

const lab = 'npm run lab --';

/** For each command: what an example shows, and its words. A test runs them all. */
export const commandExamples: { readonly [command: string]: readonly (readonly [shows: string, words: string])[] } = {
  check: [
    ['All claims of a demo', 'pause-no-fence'],
    ['A paused holder', '--lock redis --fault pause:1 --property one-believer,no-lost-update'],
    ['Several faults', '--lock redis --network 1-1 --fault crash:1@redis,restart:1 --property rising-tokens'],
    [
      'A holder that is cut off',
      '--lock etcd --network 1-1 --fault partition:1 --hold 50 --renew third --on-lost ignore --recheck no',
    ],
    [
      'An orphan node; fix: --option guaranteedDelete=true',
      '--lock zookeeper --network 1-1 --renew third --patience 5 --fault loss:1 --property nobody-stuck',
    ],
    [
      'An old session’s node; fix: --option reconnect=check-owner',
      '--lock zookeeper --network 1-1 --renew third --hold 50 --fault loss:1 --option reconnect=adopt-node --property one-believer',
    ],
    [
      'Two threads on one pooled connection',
      '--lock sql --option session=shared,rowLock=advisory-session --property one-believer',
    ],
    [
      'A late grant stays in a pool; fix: --option pool=false',
      '--lock sql --option rowLock=advisory-session --patience 5 --property nobody-stuck',
    ],
    [
      'A watchdog outlives its caller; fix: --option lateGrant=release',
      '--lock redis --network 1-1 --renew third --patience 0 --fault delay:1 --property nobody-stuck',
    ],
    ['A host that loses power', '--lock sql --option crashOf=host --fault crash:1 --property nobody-stuck'],
    [
      'A lock table without expiry, as in Liquibase',
      '--lock sql --ttl forever --fault crash:1 --property nobody-stuck',
    ],
    [
      'A lease row that clients time; fix: --option expiryClock=database',
      '--lock sql --fault clockJump:1@B --property one-believer',
    ],
    [
      'Two locks, no deadlock detection',
      '--lock sql --two-locks opposite-order --option deadlockTimeout=forever --property nobody-stuck',
    ],
    [
      'A late unlock in one session; fix: --option release=compare-and-delete',
      '--lock etcd --network 1-1 --rounds 2 --renew third --fault delay:1=25 --option timeout=4,onTimeout=ask-again --property one-believer',
    ],
    ['One purchase, sent twice', '--lock idempotency-key --fault loss:1 --property no-double-effect'],
    [
      'No expiry, as in Terraform’s state lock, and a dead holder',
      '--lock redis --ttl forever --fault crash:1 --property nobody-stuck',
    ],
    ['A lock that is broken by hand', '--lock redis --ttl forever --fault break:1 --property one-believer'],
    ['An evicted key', '--lock redis --fault evict:1 --property one-believer'],
    ['WAIT 1 with two replicas', '--lock redis-replica --network 1-1 --option replicas=2,waitFor=1 --fault failover:1'],
    ['Workers with a visibility timeout', '--lock visibility-timeout --fault crash:1'],
    [
      'A semaphore',
      '--lock semaphore --network 1-1 --clients 3 --option holders=2 --hold 50 --renew third --fault pause:1',
    ],
    ['A job on two clocks; fix: --min-hold 20', '--lock redis --task charge --stagger 15 --patience 0'],
  ],
  run: [
    ['A demo without faults', 'pause-no-fence'],
    ['A random run that can be repeated', '--lock etcd --clients 3 --fault crash:1 --seed 42'],
    ['Chosen moves', 'pause-no-fence --script \'["B: acquire"]\''],
  ],
  list: [['Everything, for a program', '--json']],
  matrix: [['Every cell with its command', '--json']],
};

/** The settings of an experiment, each with what it is, the values it takes and the usual one. */
function settings(without: readonly string[] = []): string {
  return Object.entries(settingTexts)
    .filter(([name]) => !without.includes(name))
    .map(([name, { flag, help, expected }]) => {
      const usual = USUAL[name as keyof typeof USUAL];
      const isSaid = name !== 'lock' && ['string', 'number'].includes(typeof usual) && usual !== FOREVER;
      const values =
        name === 'lock' ? lockIds.join(', ') : name === 'faults' ? faultKinds.join(', ') : expected('terminal');
      return `  ${`--${flag}`.padEnd(14)} ${help}\n${' '.repeat(17)}${values}${isSaid ? `; default: ${usual}` : ''}`;
    })
    .join('\n');
}

const property = `  --property     The guarantees to check.
                 ${properties.map(({ id }) => id).join(', ')}`;
const jsonFlag = '  --json         Print JSON.';

const faults = `Faults are written kind:count@nodes=length, and only the count is needed:
  pause:1                 one pause, of any client, for twice the lease (Consul: three times)
  pause:1@A,B=45          of A or B, for 45 ms
  loss-in:1               one way only; also -out, and for partition, delay and duplicate
  clockRate:1@redis=1.5   a clock that runs fast; 3/2 is the same
--fault, --option and --property may be repeated, or take a list: --fault pause:1,crash:1
"${lab} list" names the nodes and the options of each lock.
With sql, --ttl, --renew, a blind release or a clock fault selects a lease row, unless an option names another lock.
With data=outside, sql ends a session that idles for one ttl, unless you set idleTimeout.`;

const commands: { readonly [command: string]: string } = {
  check: `${lab} check SCENARIO [--property P] [--timing T] [--max-states N]
${lab} check --lock LOCK [settings]
${lab} check --program FILE [--property P] [--fault KIND:1]

Searches every schedule for a run that breaks a guarantee. The answer is "violated" with that run, "holds" with what
it rests on, or "unknown" with the limit that was reached. Times are in simulated milliseconds.

  --program      A Redis lock in JavaScript or TypeScript. It has its own flags, such as --strict and --entry:
                 ${lab} check --program FILE --help
${property}
${settings()}
${jsonFlag}

${faults}`,
  run: `${lab} run SCENARIO [--seed N | --script MOVES]
${lab} run --lock LOCK [settings] [--seed N | --script MOVES]

Prints one run, line by line. Without --seed or --script, no fault happens. Times are in simulated milliseconds.

  --seed         A whole number. It chooses the moves and the faults.
  --script       The moves: a JSON list, as "check --json" prints it, or one on each line.
${property}
${settings(['timing', 'maxStates'])}
${jsonFlag}

${faults}`,
  list: `${lab} list

Names the scenarios, the locks with their nodes and options, the properties and the faults.

${jsonFlag}`,
  matrix: `${lab} matrix

Searches every lock with every fault, with fencing and without. It uses all cores and takes about half a minute.

${jsonFlag}`,
};

const general = `${lab} COMMAND

  list                          scenarios, locks, nodes, options, faults and properties
  check SCENARIO [--property P] search a scenario for a run that breaks a property
  check --lock LOCK …           search the standard experiment, where each client adds one or books a seat
  check --program FILE          search a Redis lock of your own
  run SCENARIO | --lock LOCK …  print one run: without faults, random (--seed) or scripted (--script)
  matrix                        every lock against every fault, with and without fencing

Start with:  ${lab} check --lock redis --fault pause:1
And then:    ${lab} check --lock redis --fault pause:1 --fence reads-and-writes
Each command has its own help, with examples:  ${lab} check --help
The -- is needed. Without it, npm takes the flags for itself.`;

/** The general help, if there is no such command. */
export function helpFor(command: string | undefined): string {
  if (command === undefined || !Object.hasOwn(commands, command)) return general;
  const examples = (commandExamples[command] ?? []).map(
    ([shows, words]) => `  # ${shows}\n  ${lab} ${command} ${words}`,
  );
  return `${commands[command]}\n\nExamples:\n${examples.join('\n')}`;
}

// Chapter 5: Ann's statement under five locks at once. One press strikes all five at the same moment.
import type { LiveDemo, LivePress } from '#lib/demo/live/live-demo.ts';
import { FOREVER } from '#lib/lock/index.ts';
import { sideBySide } from '#lib/story/clock/rows.ts';
import type { Timeline } from '#lib/story/clock/timeline.ts';
import { lossesOf, resultOf } from './five-locks-results.ts';
import { sentencesOf } from './five-locks-sentences.ts';
import { crash } from './parts.ts';
import { type ComparedLock, statementJob } from './statement-job.ts';

const rows = [
  { id: 'redis', name: 'Redis + replica', shortName: 'Redis' },
  { id: 'redlock', name: 'Redlock' },
  { id: 'zookeeper', name: 'ZooKeeper' },
  { id: 'etcd', name: 'etcd' },
  { id: 'sql', name: 'Row lock' },
] as const;

const holds = { redis: 'key', redlock: 'keys', zookeeper: 'session', etcd: 'lease', sql: 'transaction' } as const;

function faultLane(press: LivePress | undefined): Pick<Timeline, 'lanes' | 'spans' | 'notes'> {
  const lanes = [{ id: 'fault', kind: 'lock', name: 'fault', hue: null }] as const;
  const onLane = { lane: 'fault', hue: null };
  if (!press) return { lanes, spans: [], notes: [{ ...onLane, at: 0, tone: 'backed', labels: ['none yet'] }] };
  const span = { ...onLane, from: press.at, to: press.until ?? FOREVER };
  const words = press.id === 'kill' ? 'each lock loses one server' : 'A is dead';
  if (press.id !== 'freeze')
    return {
      lanes,
      spans: [{ ...span, kind: 'down', labels: [] }],
      notes: [{ ...onLane, at: press.at, labels: [words] }],
    };
  return {
    lanes: [{ id: 'fault', kind: 'client', name: 'A', hue: 0 }],
    spans: [{ ...span, kind: 'frozen', labels: [] }],
    notes: [],
  };
}

export const fiveLocks: LiveDemo = {
  id: 'five-locks',
  goal: 'Which locks will lose a payment?',
  assumes:
    'The row lock’s database holds the data itself, and has a 30 s idle timeout and no replica. Redis’s replica lags 10 s. A plain Redis lock has no token, so this one adds an INCR counter.',
  length: 82_000,
  rows,
  switches: [{ id: 'token', name: 'The store checks fencing tokens' }],
  buttons: [
    {
      id: 'freeze',
      name: 'Freeze A',
      event: 'A freezes',
      kind: 'pause',
      node: 'A',
      usualAt: 8000,
      wakeBy: 54_000,
      lasts: 46_000,
    },
    { id: 'kill', name: 'Kill a server', event: 'A server dies', kind: 'failover', usualAt: 6000 },
    crash,
  ],
  safeWith: null,
  design(on) {
    const lock = rows.find(({ id }) => on[id])?.id ?? 'redis';
    const checksTokens = Boolean(on.token);
    // A reads at once. Otherwise a quick press would come before the read, and some locks would look safe by luck.
    return statementJob(
      { lock, checksTokens, readsAfter: 0 },
      {
        calm: 'They took turns, and Ann has her €170. Now cause a fault.',
        harm: (_, run) => resultOf(lock, checksTokens, run).sentence,
        noHarm: (_, run) => resultOf(lock, checksTokens, run).sentence,
      },
    );
  },
  compare(runs, { on, presses: [press] }) {
    const checksTokens = on.includes('token');
    const told = runs.map(({ id, name, timeline, ...run }) => {
      const { verdict, reason, brief } = resultOf(id as ComparedLock, checksTokens, run);
      return {
        id,
        name,
        shortName: run.shortName,
        timeline,
        hold: holds[id as ComparedLock],
        verdict,
        reason,
        brief,
        losses: lossesOf(id as ComparedLock, run),
      };
    });
    return sideBySide(told, { ...faultLane(press), sentences: sentencesOf(runs, press, checksTokens) });
  },
};

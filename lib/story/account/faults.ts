// The faults in an account: what strikes a client, a server or a message.
import type { Ms, NodeId } from '#lib/lock/index.ts';
import { moment, never } from '../run.ts';
import { type AccountRun, laneOfNode, type RunMark } from './marks.ts';

type Struck = { readonly who: NodeId; readonly at: Ms; readonly step: number | null };

export function faultMarks(run: AccountRun): RunMark[] {
  const { pauses, crashes, partitions, clocks, failovers, removals, disconnections } = run.events;
  const isClient = ({ who }: Pick<Struck, 'who'>): boolean => run.clients.includes(who);
  const place = ({ who, at, step }: Struck) => ({ lane: laneOfNode(run, who), who, at: moment(at, step) });
  const forgets = ({ step }: Struck): boolean =>
    run.holds.some((one) => one.ended === 'forgotten' && one.untilStep === step);
  return [
    ...pauses.map((pause): RunMark => {
      const frozen = { ...place({ ...pause, at: pause.from }), lasts: pause.until - pause.from };
      return isClient(pause) ? { ...frozen, kind: 'frozen', to: pause.until } : { ...frozen, kind: 'server frozen' };
    }),
    ...clocks.map((one): RunMark => ({ ...place(one), kind: 'clock', by: one.by, rate: one.rate })),
    ...failovers.map((one): RunMark => ({ ...place(one), kind: 'failover', forgets: forgets(one) })),
    ...crashes.flatMap((crash): RunMark[] => {
      const to = crash.restartedAt === null ? never : moment(crash.restartedAt, crash.restartedIn);
      const marks: RunMark[] = [{ ...place(crash), kind: 'down', to }];
      if (isClient(crash) || failovers.some(({ step }) => step === crash.step)) return marks;
      marks.push({ ...place(crash), kind: 'crash', forgets: forgets(crash) });
      if (to < never) marks.push({ ...place(crash), kind: 'restart', at: to, forgets: crash.wiped || forgets(crash) });
      return marks;
    }),
    ...partitions.map(
      (one): RunMark =>
        isClient(one) ? { ...place(one), kind: 'cut off', to: one.until } : { ...place(one), kind: 'server cut off' },
    ),
    ...removals.map((one): RunMark => ({ ...place(one), kind: one.how === 'evict' ? 'eviction' : 'deletion' })),
    ...disconnections.map((one): RunMark => ({ ...place(one), kind: 'disconnection' })),
    ...messageFaults(run),
  ];
}

function messageFaults({ events, trace, clients, holds }: AccountRun): RunMark[] {
  const marks: RunMark[] = [];
  for (const { from, to, sentAt, sentIn, lostAt, deliveredAt, endedIn, delayedIn } of events.messages) {
    const isRequest = clients.includes(from);
    const who = isRequest ? from : to;
    if (!clients.includes(who)) continue;
    const move = trace.steps[endedIn ?? -1]?.move;
    if (lostAt !== null && move?.kind === 'fault' && move.fault.kind === 'loss') {
      marks.push({ kind: isRequest ? 'lost request' : 'lost reply', lane: who, who, at: moment(lostAt, endedIn) });
    }
    if (delayedIn.length === 0) continue;
    const sent = { lane: who, at: moment(sentAt, sentIn) };
    const lane = holds.find(({ server }) => server === to)?.lane;
    if (!isRequest) marks.push({ ...sent, kind: 'late reply', who });
    else if (lane && deliveredAt !== null) {
      marks.push({ kind: 'late request', arrow: 'write', lane, who, at: moment(deliveredAt, endedIn), from: sent });
    }
  }
  return marks;
}

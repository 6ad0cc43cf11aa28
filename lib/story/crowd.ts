// The picture of a run with many clients, which have no room for lanes. Each request is one thin row that shows when it
// read, when its write was accepted, and how it ended. Positions are counted in steps, since everything happens within
// a few milliseconds.
import { chronicle, type NodeId, type Scenario, type Trace } from '#lib/lock/index.ts';

/** A run with more clients than this is shown as a crowd. */
export const maxLaneClients = 8;

/** Each number is the number of steps after which it has happened. */
export type CrowdRow = {
  readonly id: NodeId;
  readonly read: number | null;
  readonly write: number | null;
  /** Is this the first write of the run? Each later one sells the same seat again. */
  readonly first: boolean;
  readonly holds: { readonly from: number; readonly until: number | null } | null;
  readonly ended: number | null;
  readonly turnedAway: boolean;
};
export type CrowdPicture = {
  readonly steps: number;
  readonly groups: readonly { readonly name: string; readonly rows: readonly CrowdRow[] }[];
  readonly writes: readonly number[];
  readonly locks: number;
};

export function crowdOf(trace: Trace, scenario: Scenario): CrowdPicture {
  const { accesses } = chronicle(trace);
  const writes = accesses.filter(({ what, accepted }) => what === 'write' && accepted);
  const groups = scenario.groups ?? { requests: Object.keys(scenario.clients) };
  const row = (id: NodeId): CrowdRow => {
    const read = accesses.find(({ who, what, accepted }) => who === id && what === 'read' && accepted);
    const write = writes.find(({ who }) => who === id);
    const happened = (is: (event: Trace['steps'][number]['events'][number]) => boolean) => {
      const index = trace.steps.findIndex(({ events }) =>
        events.some((event) => 'who' in event && event.who === id && is(event)),
      );
      return index < 0 ? null : index + 1;
    };
    const from = happened((event) => event.kind === 'answered' && event.op === 'acquire' && event.result.ok);
    const ended = happened((event) => event.kind === 'finished');
    return {
      id,
      read: read ? read.step + 1 : null,
      write: write ? write.step + 1 : null,
      first: write !== undefined && write === writes[0],
      holds: from === null ? null : { from, until: happened((event) => event.kind === 'left') },
      ended,
      turnedAway: ended !== null && !write,
    };
  };
  return {
    steps: trace.steps.length,
    groups: Object.entries(groups).map(([name, ids]) => ({ name, rows: ids.map(row) })),
    writes: writes.map(({ step }) => step + 1),
    locks: Object.keys(trace.start.nodes).filter((id) => id !== 'store' && !scenario.clients[id]).length,
  };
}

/** How many tickets are sold after this number of steps. */
export function soldAt({ writes }: CrowdPicture, cursor: number): number {
  return writes.filter((step) => step <= cursor).length;
}

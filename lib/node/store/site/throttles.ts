// The table Throttle: the recent tries that count towards a limit. No user owns a row, so each has its own lock.
import { type Connection, connect, transact } from '../database.ts';

export type Tries = { readonly times: readonly number[]; readonly until: number };

async function timesIn({ prisma }: Connection, key: string): Promise<readonly number[]> {
  return JSON.parse((await prisma.throttle.findFirst({ where: { key } }))?.tries ?? '[]') as number[];
}

export const findTries = async (key: string): Promise<readonly number[]> => timesIn(await connect(key), key);

/** `change` returns null to leave the tries as they are. Returns whether they were changed. */
export function changeTries(key: string, change: (times: readonly number[]) => Tries | null): Promise<boolean> {
  return transact(`throttle ${key}`, async (tx) => {
    const changed = change(await timesIn(tx, key));
    if (!changed) return false;
    const row = { key, tries: JSON.stringify(changed.times), until: new Date(changed.until) };
    if (changed.times.length === 0) await tx.prisma.throttle.deleteMany({ where: { key } });
    else await tx.prisma.throttle.upsert({ where: { key }, create: row, update: row });
    return true;
  });
}

export async function deleteOldTries(now: number): Promise<void> {
  await transact('throttles', ({ prisma }) => prisma.throttle.deleteMany({ where: { until: { lt: new Date(now) } } }));
}

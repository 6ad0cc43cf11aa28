// The table PassedModel: the language models that the site may use.
import { database, transact } from '../database.ts';

export const hasPassed = async (id: string): Promise<boolean> =>
  (await (await database()).reader.prisma.passedModel.count({ where: { id } })) > 0;

/** A failed check takes an earlier pass back. */
export function saveModelCheck(id: string, isPassed: boolean, now: number): Promise<void> {
  return transact('passed models', async ({ prisma }) => {
    await prisma.passedModel.deleteMany({ where: { id } });
    if (isPassed) await prisma.passedModel.create({ data: { id, at: new Date(now) } });
  });
}

// The table LevelResult: the puzzles that a learner has won, and how well.
import { connect, type Owner, type Transaction } from './database.ts';

type PuzzleBest = { readonly puzzle: string; readonly best: number };

/** Every plan reads this: through Prisma, a process would serve too few evenings. */
const select = 'SELECT levelId, best FROM LevelResult WHERE userId = :userId ORDER BY at, levelId';

export async function listPuzzlesWon(owner: Owner): Promise<readonly PuzzleBest[]> {
  const { query, userId } = await connect(owner);
  return (await query<[string, number]>(select, { userId })).map(([puzzle, best]) => ({ puzzle, best }));
}

/** A better result replaces the number and keeps the date; any other changes nothing. */
export async function saveWin(
  { prisma, userId }: Transaction,
  levelId: string,
  best: number,
  at: number,
): Promise<void> {
  const create = { userId, levelId, best, at: new Date(at) };
  await prisma.levelResult.upsert({ where: { userId_levelId: { userId, levelId } }, create, update: {} });
  await prisma.levelResult.updateMany({ where: { userId, levelId, best: { gt: best } }, data: { best } });
}

// The table LevelResult: the puzzles that a learner has won, and how well.
import { connect, type Owner, type Transaction } from './database.ts';

type PuzzleBest = { readonly puzzle: string; readonly best: number };

export async function listPuzzlesWon(owner: Owner): Promise<readonly PuzzleBest[]> {
  const { query, userId } = await connect(owner);
  const sql = 'SELECT levelId, best FROM LevelResult WHERE userId = :userId ORDER BY at, levelId';
  return (await query<[string, number]>(sql, { userId })).map(([puzzle, best]) => ({ puzzle, best }));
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

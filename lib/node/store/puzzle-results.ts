// The table LevelResult: the puzzles that a learner has won, and how well.
import { connect, type Owner, type Transaction } from './database.ts';

type PuzzleBest = { readonly puzzle: string; readonly best: number };

export async function listPuzzlesWon(owner: Owner): Promise<readonly PuzzleBest[]> {
  const { prisma, userId } = await connect(owner);
  const rows = await prisma.levelResult.findMany({ where: { userId }, orderBy: [{ at: 'asc' }, { levelId: 'asc' }] });
  return rows.map(({ levelId, best }) => ({ puzzle: levelId, best }));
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

import { PrismaBetterSqlite3 } from '@prisma/adapter-better-sqlite3';
import { PrismaClient } from '../generated/client.ts';

/** A client beside the store, with which a test arranges and inspects rows. */
export const prismaOn = (file: string) =>
  new PrismaClient({ adapter: new PrismaBetterSqlite3({ url: `file:${file}` }) });

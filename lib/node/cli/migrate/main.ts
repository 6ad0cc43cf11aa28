// `node prisma/migrate.mjs FILE` brings a database up to date. `--new what_changes` writes the next migration.
import path from 'node:path';
import { adviceFor } from '#lib/node/store/sqlite/advice.ts';
import { migrate } from '#lib/node/store/sqlite/apply-migrations.ts';
import { UserError } from '#lib/node/store/sqlite/user-error.ts';

const [first, second] = process.argv.slice(2);
if (first === '--new' && second && /^[a-z0-9_]+$/.test(second)) {
  // Loaded only here, because it loads Prisma's large schema engine.
  const { writeMigration } = await import('#lib/node/store/postgres/write-migration.ts');
  await writeMigration(second);
} else if (first && !first.startsWith('-') && !second) {
  const file = path.resolve(first);
  try {
    for (const name of await migrate(file)) console.log(`Applied migration ${name}`);
  } catch (error) {
    const advice = adviceFor(error, file, 'npm run fencepost --');
    if (!advice && !(error instanceof UserError)) throw error;
    console.error(advice ?? (error as Error).message);
    process.exitCode = 1;
  }
} else {
  console.error('usage: node prisma/migrate.mjs DATABASE_FILE | --new name_in_snake_case');
  process.exitCode = 2;
}

// Runs every order of the SQL exercises on a real PostgreSQL, and compares the results with the committed records.
// After a change to an exercise, run this file with PUBLISH=1 in the environment, and read the difference.

import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { sqlExercises } from '#content/exercises/sql/index.ts';
import { needs } from '../../support/programs.ts';
import { type PostgresServer, startPostgres } from '../servers/postgres.ts';
import { type ExerciseDatabase, openDatabase } from './database.ts';
import { recordExercise, textOf } from './record.ts';

describe('the records of the SQL exercises', needs('postgres'), () => {
  let server: PostgresServer;
  let database: ExerciseDatabase;
  beforeAll(async () => {
    server = await startPostgres();
    database = await openDatabase(server.port);
  });
  afterAll(async () => {
    await database?.close();
    await server?.stop();
  });

  for (const exercise of sqlExercises) {
    test(`${exercise.id} has what PostgreSQL does in every order`, async () => {
      const file = new URL(`../../../content/exercises/sql/records/${exercise.id}.json`, import.meta.url);
      const text = textOf(await recordExercise(database, exercise));
      if (process.env.PUBLISH) writeFileSync(file, text);
      expect(readFileSync(file, 'utf8')).toBe(text);
    });
  }
});

import { expect, test } from 'vitest';
import * as z from 'zod';
import { newId } from './id.ts';

test('ids are UUIDs that the server accepts, and all differ', () => {
  const ids = Array.from({ length: 1000 }, newId);
  expect(ids.filter((id) => !z.uuidv4().safeParse(id).success)).toEqual([]);
  expect(new Set(ids).size).toBe(ids.length);
});

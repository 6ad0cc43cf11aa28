import { afterEach, expect, test, vi } from 'vitest';
import { loadFinder } from './load-finder.ts';

afterEach(() => vi.unstubAllGlobals());

test('a failed load is repeated by the next call, and a successful one is kept', async () => {
  const answers = [
    () => Promise.reject(new TypeError('no connection')),
    () => Promise.resolve(new Response('gone', { status: 503 })),
    () => Promise.resolve(Response.json([{ id: 'page /quiz', kind: 'page', title: 'Quiz', text: '', href: '/quiz' }])),
  ];
  const fetched = vi.fn(() => answers.shift()!());
  vi.stubGlobal('fetch', fetched);
  await expect(loadFinder()).rejects.toThrow('no connection');
  await expect(loadFinder()).rejects.toThrow('503');
  const [one, two] = await Promise.all([loadFinder(), loadFinder()]);
  expect(two).toBe(one);
  expect(one('quiz').total).toBe(1);
  expect(await loadFinder()).toBe(one);
  expect(fetched).toHaveBeenCalledTimes(3);
});

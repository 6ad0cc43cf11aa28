import { afterEach, expect, test, vi } from 'vitest';
import { mainLessons } from '#content/path.ts';
import { storedCopy } from './deck-copy.ts';
import { standIns } from './offline/stand-ins.ts';
import { findReady, type Ready } from './ready-offline.ts';

vi.mock('./deck-copy.ts', () => ({ storedCopy: vi.fn() }));
afterEach(() => vi.unstubAllGlobals());

const all = ['/lessons', ...mainLessons.map((slug) => `/lessons/${slug}`), ...Object.values(standIns)];
const withWorker = (registration: object): object => ({ serviceWorker: { getRegistration: async () => registration } });

function readyWith({ paths = all, hasDeck = true, navigator = withWorker({ active: {} }) }): Promise<Ready> {
  const requests = paths.map((path) => ({ url: `http://localhost${path}?__WB_REVISION__=1` }));
  vi.stubGlobal('navigator', navigator);
  vi.stubGlobal('caches', { keys: async () => ['fencepost-precache'], open: async () => ({ keys: () => requests }) });
  vi.mocked(storedCopy, { partial: true }).mockResolvedValue(hasDeck ? { tag: '1' } : null);
  return findReady();
}

test.each([
  ['with everything', {}, ['/lessons', '/review', '/cheat-sheet']],
  ['without a copy of the deck', { hasDeck: false }, ['/lessons', '/cheat-sheet']],
  ['without one chapter', { paths: all.filter((path) => path !== '/lessons/redis') }, ['/review', '/cheat-sheet']],
  ['with emptied caches', { paths: [] }, []],
  ['while the worker installs', { navigator: withWorker({ active: null }) }, []],
  ['over plain HTTP', { navigator: {} }, []],
])('only the parts that would open are named: %s', async (_, browser, named) => {
  expect((await readyWith(browser)).parts.map(({ href }) => href)).toEqual(named);
});

test('a step opens if its page is stored, whatever its query or heading', async () => {
  const { opens } = await readyWith({ paths: [...all, '/lessons/leases'] });
  const stored = ['/lessons/leases#renewal', '/review?lesson=redis'];
  expect([...stored, '/lessons/queues', '/practice/booking/build', '/wizard'].filter(opens)).toEqual(stored);
});

// Compares the simulated ZooKeeper with a real one: random scripts of sessions, nodes and watches, answer by answer.
// The numbers of nodes must be equal. For zxids only the order counts, because a real server gives one to every write,
// and several scripts write to one server. Left out: a change of the leader, which needs more than one server, and
// details that may differ between servers, such as how late exactly a session ends.

import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { needs } from '../../support/programs.ts';
import { until } from '../servers/until.ts';
import { connectZookeeper, startZookeeper, type Zookeeper, type ZookeeperServer } from '../servers/zookeeper.ts';
import { placesOf } from '../simulated.ts';
import { byNumber, NO_NODE, type Player, realPlayer, simulatedPlayer } from './zookeeper-players.ts';
import { type Step, timed, timeless } from './zookeeper-script.ts';

type Answer =
  | { readonly path: string; readonly czxid: number }
  | { readonly children: readonly string[] }
  | { readonly czxid: number | null }
  | { readonly said: string };

/** Counts what has happened in the scripts. If no watch ever fired, the comparison would prove nothing. */
const seen = new Map<string, number>();
const count = (what: string) => seen.set(what, (seen.get(what) ?? 0) + 1);

type Said = { readonly step: string; readonly ours: Answer; readonly theirs: Answer };

/** Runs a script on both, and returns both answers to each step. */
async function play(steps: readonly Step[], real: Player): Promise<readonly Said[]> {
  const simulated = simulatedPlayer();
  const open = new Set<number>();
  const nodes: string[] = [];
  const said: Said[] = [];
  const both = async (what: string, ask: (player: Player) => Promise<Answer>) => {
    const ours = await ask(simulated);
    const theirs = await ask(real);
    said.push({ step: what, ours, theirs });
    return ours;
  };

  for (const step of steps) {
    const { act, session } = step;
    const what = JSON.stringify(step);
    if (open.has(session) === (act === 'open')) continue;
    switch (step.act) {
      case 'open':
      case 'close':
        await simulated[step.act](session);
        await real[step.act](session);
        if (act === 'open') open.add(session);
        else open.delete(session);
        break;
      case 'create': {
        const made = await both(what, (player) => player.create(session, step.name));
        if ('path' in made) nodes.unshift(made.path);
        break;
      }
      case 'children':
        await both(what, async (player) => ({ children: [...(await player.children(session))].sort(byNumber) }));
        break;
      case 'exists': {
        const path = nodes[step.node] ?? 'never-0000000000';
        const found = await both(what, async (player) => ({ czxid: await player.exists(session, path, step.watch) }));
        count('czxid' in found && found.czxid !== null ? 'found' : 'not found');
        break;
      }
      case 'delete': {
        const path = nodes[step.node] ?? 'never-0000000000';
        const done = await both(what, async (player) => ({ said: await player.remove(session, path) }));
        count('said' in done ? done.said : '');
        break;
      }
      case 'lapse':
        open.delete(session);
        await both(what, async (player) => ({ said: await player.lapse(session) }));
        count('lapsed');
        break;
    }
    // Each session has been told of exactly the expected deletions, and of each only once.
    for (const one of open) {
      const expected = [...simulated.told(one)].sort();
      await until(
        `${what}: session ${one} is told of ${expected}`,
        () => real.told(one).length >= expected.length,
        5000,
      );
      said.push({
        step: `${what}: told to ${one}`,
        ours: { children: expected },
        theirs: { children: [...real.told(one)].sort() },
      });
    }
  }
  for (const one of open) for (const _ of simulated.told(one)) count('told');
  return said;
}

/** The answers of one side, with zxids replaced by their order. */
function inOrder(answers: readonly Answer[]): readonly Answer[] {
  const czxids = answers.flatMap((answer) => ('czxid' in answer && answer.czxid !== null ? [answer.czxid] : []));
  const place = placesOf(czxids);
  return answers.map((answer) =>
    'czxid' in answer && answer.czxid !== null ? { ...answer, czxid: place(answer.czxid) } : answer,
  );
}

describe('the simulated ZooKeeper and the real one', needs('zookeeper'), () => {
  let server: ZookeeperServer;
  let observer: Zookeeper;
  let scripts = 0;
  beforeAll(async () => {
    server = await startZookeeper();
    observer = await connectZookeeper(server.port, 30_000);
  });
  afterAll(async () => {
    await observer?.close();
    await server?.stop();
  });

  async function agree(batch: readonly (readonly Step[])[]): Promise<void> {
    await Promise.all(
      batch.map(async (steps) => {
        scripts += 1;
        const real = await realPlayer(server.port, observer, scripts);
        let said: readonly Said[];
        try {
          said = await play(steps, real);
        } finally {
          await real.end();
        }
        const ours = inOrder(said.map((one) => one.ours));
        const theirs = inOrder(said.map((one) => one.theirs));
        said.forEach(({ step }, index) => {
          expect(ours[index], step).toEqual(theirs[index]);
        });
      }),
    );
  }

  test('give the same answers and the same numbers, and report each deletion once', async () => {
    seen.clear();
    await fc.assert(fc.property(fc.array(timeless, { minLength: 4, maxLength: 4 }), agree), { numRuns: 50 });
    for (const what of ['found', 'not found', 'deleted', NO_NODE, 'told'])
      expect(seen.get(what) ?? 0, what).toBeGreaterThan(0);
  });

  test('end the session of a client that is cut off, and tell those who watch its nodes, then the client itself', async () => {
    seen.clear();
    await fc.assert(fc.property(fc.array(timed, { minLength: 8, maxLength: 8 }), agree), { numRuns: 2 });
    for (const what of ['lapsed', 'told']) expect(seen.get(what) ?? 0, what).toBeGreaterThan(0);
  });
});

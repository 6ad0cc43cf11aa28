import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import { comparedFromQuery, knobsFromQuery, knobsToPairs } from '#lib/demo/choices-url.ts';
import { type DemoQuery, fromQuery, sumOf, toQuery } from '#lib/demo/demo-url.ts';
import {
  baseOf,
  carriedOver,
  changeSetting,
  type DemoSetting,
  knobsOfSetting,
  modelOf,
  pairsOf,
  scenarioOf,
  settingFromQuery,
  systemOf,
} from '#lib/demo/knobs-setting.ts';
import { faultTexts, networks, rangeWords, stops } from '#lib/demo/knobs-words.ts';
import { firstTrace, replayScript } from '#lib/demo/trace-of.ts';
import { wordingOf } from '#lib/demo/wording.ts';
import {
  boundsOf,
  type Choices,
  compile,
  explore,
  faultKinds,
  lockIds,
  moves,
  run,
  type Scenario,
  type System,
  scriptOf,
  seeded,
  start,
  traceHash,
  USUAL,
} from '#lib/lock/index.ts';

const plain = (base: Scenario): DemoSetting => ({ kind: 'scenario', base, model: null, knobs: null });
const queryOf = (pairs: readonly string[]): DemoQuery => Object.fromEntries(new URLSearchParams(pairs.join('&')));
const small = scenarios.filter(({ clients }) => Object.keys(clients).length < 5);
const paused = scenarioById('pause-no-fence') as Scenario;
const settingsOf = (base: Scenario): Choices => baseOf(plain(base));

function made(setting: DemoSetting): System {
  const result = systemOf(setting);
  if (result.kind === 'refused') throw new Error(result.why);
  return result.system;
}

/** One or two knobs that a reader might turn, to values that the panel offers. */
const change: fc.Arbitrary<Partial<Choices>> = fc.oneof(
  fc.constantFrom(...lockIds).map((lock) => ({ lock })),
  fc.integer({ min: 1, max: 4 }).map((clients) => ({ clients })),
  fc.constantFrom(5, 20, 45, 100).map((ttl) => ({ ttl })),
  fc.constantFrom('none' as const, 5, 10).map((renew) => ({ renew })),
  fc.constantFrom(0, 3, 30).map((hold) => ({ hold })),
  fc.constantFrom('none' as const, 'reads-and-writes' as const).map((fence) => ({ fence })),
  fc.constantFrom([1, 1] as const, [1, 20] as const).map((network) => ({ network })),
  fc.uniqueArray(fc.constantFrom(...faultKinds), { maxLength: 3 }).map((kinds) => ({
    faults: kinds.map((kind, at) => ({ kind, atMost: at + 1 })),
  })),
);

describe('every state of every demo is an address', () => {
  test.each(scenarios.map(({ id }) => id))(
    '%s opens at the same events and the same moment',
    { tags: 'slow' },
    (id) => {
      const system = compile(scenarioById(id) as Scenario);
      const trace = firstTrace(system);
      // The opening run at its start, middle and end, and one that continues with another move.
      const half = Math.floor(trace.steps.length / 2);
      const here = trace.steps[half - 1]?.world ?? start(system);
      const other = moves(system, here).at(-1);
      const fork = other && replayScript(system, [...scriptOf(trace).slice(0, half), other.label]);
      for (const [run, at] of [
        [trace, 0],
        [trace, half],
        [trace, trace.steps.length],
        ...(fork ? [[fork, fork.steps.length] as const] : []),
      ] as const) {
        const back = fromQuery(system, queryOf([toQuery(system, run, at).slice(1)]));
        expect(back).toMatchObject({ kind: 'place', cursor: at });
        if (back.kind === 'place') expect(traceHash(back.trace)).toBe(traceHash(run));
      }
    },
  );

  test('turned knobs can be read back, with the run and the moment', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...small), fc.array(change, { minLength: 1, maxLength: 3 }), (base, changes) => {
        const turned = changeSetting(plain(base), { ...settingsOf(base), ...Object.assign({}, ...changes) });
        if (turned.kind === 'refused') return;
        const back = settingFromQuery(plain(base), queryOf(pairsOf(turned.setting)));
        expect(back).toEqual({ kind: 'setting', setting: turned.setting });
        if (back.kind === 'bad') return;
        const trace = firstTrace(turned.system);
        const again = fromQuery(
          made(back.setting),
          queryOf([toQuery(turned.system, trace, trace.steps.length).slice(1)]),
        );
        expect(again.kind).toBe('place');
        if (again.kind === 'place') expect(traceHash(again.trace)).toBe(traceHash(trace));
      }),
      { numRuns: 150 },
    );
  });

  test('a wait without an end has none by a fast clock either, so its run has an address too', () => {
    const base = scenarioById('fast-server-clock') as Scenario;
    const turned = changeSetting(plain(base), { ...settingsOf(base), lock: 'hazelcast' });
    if (turned.kind === 'refused') throw new Error(turned.why);
    const trace = firstTrace(turned.system);
    const back = fromQuery(turned.system, queryOf([toQuery(turned.system, trace, trace.steps.length).slice(1)]));
    expect(back.kind === 'place' && traceHash(back.trace)).toBe(traceHash(trace));
  });

  test('an experiment can be read from its address, and its knobs from its choices', { tags: 'slow' }, async () => {
    const first: DemoSetting = { kind: 'experiment', choices: USUAL, property: 'no-lost-update' };
    await fc.assert(
      fc.property(fc.array(change, { minLength: 1, maxLength: 3 }), (changes) => {
        const asked = { ...knobsOfSetting(first), ...Object.assign({}, ...changes) };
        const turned = changeSetting(first, asked);
        if (turned.kind === 'refused') throw new Error(turned.why);
        expect(settingFromQuery(null, queryOf(pairsOf(turned.setting)))).toEqual({
          kind: 'setting',
          setting: turned.setting,
        });
        expect(scenarioOf(turned.setting).kind).toBe('scenario');
      }),
      { numRuns: 150 },
    );
  });

  test('a demo with its own settings has no knob in its address', () => {
    for (const base of scenarios) {
      expect(pairsOf(plain(base))).toEqual([]);
      expect(knobsToPairs(settingsOf(base), settingsOf(base))).toEqual([]);
      expect(settingFromQuery(plain(base), {})).toEqual({ kind: 'setting', setting: plain(base) });
    }
    expect(
      knobsToPairs(settingsOf(paused), {
        ...settingsOf(paused),
        ttl: 45,
        faults: [
          { kind: 'pause', atMost: 2 },
          { kind: 'crash', atMost: 1 },
        ],
      }),
    ).toEqual(['ttl=45', 'faults=pause:2,crash:1']);
  });

  test.each([
    ['work=3&ttl=none&lock=conditional-update', { hold: 3, lock: 'conditional-update' }],
    ['faults=none', { faults: [] }],
    [
      'faults=crash:1,pause:2',
      {
        faults: [
          { kind: 'pause', atMost: 2, target: 'A', lasts: 60 },
          { kind: 'crash', atMost: 1 },
        ],
      },
    ],
  ] as readonly (readonly [string, Partial<Choices>])[])(
    'an address of an earlier release still opens: %s',
    (text, change) => {
      const read = settingFromQuery(plain(paused), queryOf([text]));
      expect(read).toEqual({
        kind: 'setting',
        setting: { ...plain(paused), knobs: { ...settingsOf(paused), ...change } },
      });
    },
  );

  // Each has the `sum` of the run that it used to open. A link with moves is refused if the sum differs.
  test.each([
    ['seat-14a?network=1-1', '1l37f9n1'],
    ['seat-14a-two?lock=redis&ttl=30&faults=pause:2', '1odrghx0'],
    ['seat-14a-locked?work=2&clients=4', '1p0khoe0'],
    ['pause-no-fence?fence=reads-and-writes&work=5', '1d9usxf1'],
    ['pause-no-fence?lock=redlock&faults=pause:1,crash:1', '04jfjpq0'],
    ['two-pauses-fence-writes?clients=3&fence=none', '16v2e820'],
    ['crash-holder?lock=redlock&network=1-10', '1u1lq8c1'],
    ['charge-with-key?lock=mutex&ttl=30', '0mx41mi0'],
    ['charge-with-key?faults=none&work=3', '0zm2o0d0'],
    ['dynamodb-own-clock?clients=4&ttl=20', '1jpv44i1'],
    ['redlock-restart?lock=etcd', '0zyfnwt0'],
    ['etcd-expired-waiter?clients=1&ttl=20', '0zod0810'],
    ['mutex-thread?lock=sql&ttl=45', '094iweh0'],
    ['cron-two-clocks?faults=pause:1,clockRate:2&renew=9', '0x8kg4p1'],
    ['spanner-aborts?lock=zookeeper&clients=3', '1mvu7790'],
  ] as const)('an address of an earlier release opens the same run: %s', { tags: 'slow' }, (address, sum) => {
    const [id = '', query = ''] = address.split('?');
    const read = settingFromQuery(plain(scenarioById(id) as Scenario), queryOf([query]));
    if (read.kind === 'bad') throw new Error(read.why);
    expect(sumOf(firstTrace(made(read.setting)))).toBe(sum);
  });

  // Made by an earlier release, for settings whose defaults are different now.
  test.each([
    'experiment?lock=zookeeper&renew=third&patience=5&network=1-1&faults=loss:1&property=nobody-stuck&moves=1.1.6n.1.2.3n.1&sum=01mmnk30&at=14',
    'experiment?lock=idempotency-key&network=1-1&faults=loss:1&property=no-double-effect&moves=1.1.12n&sum=0gdyjtj0&at=14',
    'experiment?lock=queue&network=1-1&faults=pause:1,crash:1&property=no-lost-update&moves=1.2n.4.3n.1~1.6n&sum=0ji0udw1&at=14',
    'experiment?lock=sql&patience=5&network=1-1&faults=loss:1&property=nobody-stuck&moves=1.1.12n&sum=0y1h2eg1&at=14',
    'experiment?lock=redis-replica&network=1-1&faults=failover:1&options=replicas:2,waitFor:1&property=one-believer&moves=1.2n.1.1.4n.1.3n.1&sum=086s1nb1&at=14',
    'experiment?lock=redis-replica&renew=third&patience=0&network=1-1&faults=delay:1&property=nobody-stuck&moves=1n.1.20n&sum=1rposce1&at=5',
    'charge-under-a-lock?ttl=none&lock=idempotency-key&moves=6n&sum=0gxpv5h1',
  ])('a link with moves of an earlier release shows its run: %s', (address) => {
    const [id = '', text = ''] = address.split('?');
    const demo = scenarioById(id);
    const query = queryOf([text]);
    const read = settingFromQuery(demo ? plain(demo) : null, query);
    if (read.kind === 'bad') throw new Error(read.why);
    expect(fromQuery(made(read.setting), query).kind).toBe('place');
  });

  test.each([
    ['a lock that there is not', { lock: 'paxos' }],
    ['a lock that every object has', { lock: 'constructor' }],
    ['too many clients', { clients: '47' }],
    ['a lease without end', { ttl: '999999999' }],
    ['a number in another form', { ttl: '0x10' }],
    ['a fault twice', { faults: 'pause:1,pause:2' }],
    ['a fault too often', { faults: 'pause:99' }],
    ['a knob twice', { ttl: ['1', '2'] }],
    ['markup', { fence: '<img src=x>' }],
    ['what does not go together', { lock: 'redlock', fence: 'writes' }],
    ['a heartbeat after the end', { renew: '30' }],
  ] as readonly (readonly [string, DemoQuery])[])('%s is a sentence', (_what, query) => {
    const answer = settingFromQuery(plain(paused), query);
    expect(answer.kind).toBe('bad');
    if (answer.kind === 'bad') expect(answer.why).toMatch(/^The link.*\.$/);
  });

  test('any text for a knob is read or refused', async () => {
    const value = fc.oneof(fc.string(), fc.stringMatching(/^[a-z0-9:,-]{0,20}$/));
    const keys = ['lock', 'clients', 'ttl', 'renew', 'work', 'fence', 'release', 'network', 'faults', 'compare'];
    await fc.assert(
      fc.property(fc.dictionary(fc.constantFrom(...keys), value, { noNullPrototype: true }), (query) => {
        expect(['setting', 'bad']).toContain(settingFromQuery(plain(paused), query).kind);
        expect(knobsFromQuery(settingsOf(paused), query).kind).toMatch(/choices|bad/);
        const compared = comparedFromQuery(query);
        if (compared !== null) for (const lock of compared) expect(lockIds).toContain(lock);
      }),
      { numRuns: 400 },
    );
  });

  test('the locks to compare with are known and not repeated', () => {
    expect(comparedFromQuery({})).toEqual([]);
    expect(comparedFromQuery({ compare: 'etcd,a,etcd' })).toEqual(['etcd']);
    for (const compare of ['a', ['etcd'], ',', 'constructor']) {
      expect(comparedFromQuery({ compare })).toEqual([]);
    }
  });
});

describe('turning a knob', () => {
  test('keeps the faults of the run, and changes their effect', () => {
    const asWritten = firstTrace(compile(paused));
    expect(asWritten.broken).toContain('no-lost-update');
    const pause = (system: System) => firstTrace(system).steps.filter(({ move }) => move.label === 'pause A for 60 ms');
    for (const [turning, broken] of [
      [{ ttl: 20 }, true],
      [{ ttl: 100 }, false],
      [{ fence: 'reads-and-writes' as const }, false],
      [{ lock: 'etcd' }, true],
    ] as const) {
      const turned = changeSetting(plain(paused), { ...settingsOf(paused), ...turning });
      if (turned.kind === 'refused') throw new Error(turned.why);
      expect(pause(turned.system), JSON.stringify(turning)).toHaveLength(1);
      expect(firstTrace(turned.system).broken.includes('no-lost-update'), JSON.stringify(turning)).toBe(broken);
    }
  });

  test('keeps the moves that a learner has made', () => {
    const system = compile(paused);
    const cut = scriptOf(firstTrace(system)).slice(0, 9);
    const own = replayScript(system, [...cut, 'pause A for 60 ms']);
    if (!own) throw new Error('the pause is on offer');
    const turned = changeSetting(plain(paused), { ...settingsOf(paused), hold: 3 });
    if (turned.kind === 'refused') throw new Error(turned.why);
    const place = carriedOver(system, { trace: own, cursor: own.steps.length }, turned.system);
    const labels = place.trace.steps.map(({ move }) => move.label);
    expect(labels.indexOf('pause A for 60 ms')).toBeGreaterThan(0);
    expect(labels.indexOf('pause A for 60 ms')).toBeLessThan(labels.indexOf('A: still mine?'));
  });

  test('shows the new run finished, also from the start of a quiet run', () => {
    const first: DemoSetting = { kind: 'experiment', choices: USUAL, property: 'no-lost-update' };
    const atStart = { trace: firstTrace(made(first)), cursor: 0 };
    const unlocked = changeSetting(first, { ...knobsOfSetting(first), lock: 'none' });
    const longer = changeSetting(first, { ...knobsOfSetting(first), ttl: 100 });
    if (unlocked.kind === 'refused' || longer.kind === 'refused') throw new Error('both can be turned');
    const { trace, cursor } = carriedOver(made(first), atStart, unlocked.system);
    expect([cursor, trace.broken]).toEqual([trace.steps.length, ['no-lost-update']]);
    expect(carriedOver(made(first), atStart, longer.system).cursor).toBe(firstTrace(longer.system).steps.length);
  });

  test('reports the other settings that had to change', () => {
    const fenced = scenarioById('pause-fence-writes') as Scenario;
    const turned = changeSetting(plain(fenced), { ...settingsOf(fenced), lock: 'redlock' });
    if (turned.kind === 'refused') throw new Error(turned.why);
    expect(turned.notes).toEqual(['There are no tokens here that a store could compare, so nothing is checked.']);
    expect(knobsOfSetting(turned.setting).fence).toBe('none');
  });

  test('back to the first value gives the original demo', () => {
    const turned = changeSetting(plain(paused), { ...settingsOf(paused), ttl: 45 });
    if (turned.kind === 'refused') throw new Error(turned.why);
    const back = changeSetting(turned.setting, baseOf(turned.setting));
    expect(back).toMatchObject({ kind: 'setting', setting: plain(paused) });
  });

  test('a changed crowd is searched on a model with two clients', () => {
    const crowd = scenarios.find(({ clients }) => Object.keys(clients).length > 10) as Scenario;
    const turned = changeSetting(plain(crowd), { ...settingsOf(crowd), network: [1, 1] });
    if (turned.kind === 'refused') throw new Error(turned.why);
    const model = modelOf(turned.setting);
    expect(model && Object.keys(made(model).scenario.clients)).toHaveLength(2);
    expect(modelOf(plain(paused))).toBeNull();
  });

  test('every lock can be chosen for every demo', { tags: 'slow' }, () => {
    for (const base of small) {
      for (const lock of lockIds) {
        const turned = changeSetting(plain(base), { ...settingsOf(base), lock });
        if (turned.kind === 'refused') throw new Error(`${base.id} on ${lock}: ${turned.why}`);
        expect(knobsOfSetting(turned.setting).lock).toBe(lock);
      }
    }
  });
});

describe('words', () => {
  test('a slider always includes its current value, in order', () => {
    expect(stops(37, 1, 60)).toContain(37);
    expect(stops(0, 0, 10)).toEqual([0, 1, 2, 3, 5, 8, 10]);
    const list = stops(30_000, 1, 60_000);
    expect([...list].sort((a, b) => a - b)).toEqual(list);
    const texts = networks([7, 9]).map((one) => rangeWords(one, wordingOf(scenarioById('pause-no-fence'))));
    expect(texts).toContain('7 to 9 s');
    expect(new Set(texts).size).toBe(networks([7, 9]).length);
    expect(Object.values(faultTexts).every(([name, what]) => name.length > 0 && what.length > 0)).toBe(true);
  });
});

test('a search of a changed demo uses the settings on the screen', () => {
  const turned = changeSetting(plain(paused), { ...settingsOf(paused), fence: 'reads-and-writes', network: [1, 1] });
  if (turned.kind === 'refused') throw new Error(turned.why);
  const search = explore(turned.system, 'no-lost-update', boundsOf(turned.system.scenario));
  for (;;) {
    const next = search.next();
    if (!next.done) continue;
    expect(next.value.kind).toBe('holds');
    break;
  }
});

describe('a link from before the libraries’ own heartbeats', () => {
  test('replays its moves without them', () => {
    const address = 'lock=zookeeper&hold=50&rounds=2&network=1-1&faults=pause:1';
    const old = settingFromQuery(null, queryOf([`${address}&renew=none`]));
    if (old.kind === 'bad') throw new Error(old.why);
    const system = made(old.setting);
    const trace = run(system, seeded(1, 0.1), 60);
    expect(settingFromQuery(null, queryOf([address, toQuery(system, trace, 9).slice(1)]))).toEqual(old);
  });

  test('opens with a faster heartbeat if client-go refuses its own', () => {
    const read = settingFromQuery(plain(scenarioById('two-leaders') as Scenario), { ttl: '15' });
    expect(read).toMatchObject({ setting: { knobs: { ttl: 15, renew: 'third' } } });
  });
});

// Every demo speaks in the seconds, tokens and names of its lesson, also after a knob is turned.
// @module-tag slow
import { createElement, type ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, test, vi } from 'vitest';
import { asToldOnItsPage } from '#content/scenarios/catalogue/page-scenes.ts';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import type { DemoQuery } from '#lib/demo/demo-url.ts';
import { changeSetting, type DemoSetting, firstExperiment, knobsOfSetting } from '#lib/demo/knobs-setting.ts';
import { ttlStops } from '#lib/demo/knobs-words.ts';
import { toldRowsOf } from '#lib/demo/text/told-rows.ts';
import { engineWordsIn, textsOfRun } from '#lib/demo/text/wording.fixture.ts';
import { firstTrace, worldAt } from '#lib/demo/trace-of.ts';
import { type Choices, lockIds, type Scenario } from '#lib/lock/index.ts';
import { isRealLength } from '#lib/story/terms.ts';
import { AsText } from '../player/as-text.tsx';
import { Moves } from '../player/moves.tsx';
import { ProgramPane } from '../player/program-pane.tsx';
import { ShownScenario } from '../player/use-wording.ts';
import { MoreKnobs } from './knobs.tsx';
import { openingOf } from './opening.ts';
import { Playground } from './playground.tsx';

const address = vi.hoisted(() => ({ path: '', query: {} }));
vi.mock('next/navigation', () => ({
  usePathname: () => address.path,
  useSearchParams: () => new URLSearchParams(address.query),
}));

const textOf = (page: ReactElement): string =>
  renderToStaticMarkup(page)
    .replace(/<[^>]*>/g, (tag) => /aria-(?:label|valuetext)="[^"]*"/.exec(tag)?.[0] ?? '\n')
    .replaceAll('&lt;', '<');

/** With what its folds hold. */
function pageOf({ id }: Pick<Scenario, 'id'>, query: DemoQuery = {}): string {
  Object.assign(address, { path: `/demos/${id}`, query });
  const { shown } = openingOf(id, query);
  const { system, trace, setting, cursor } = shown;
  const parts = [
    createElement(Playground, { lessonTitles: {}, waitsForBrowser: false }),
    createElement(MoreKnobs, { shown, setting, knobs: knobsOfSetting(setting) }),
    createElement(Moves, { shown }),
    createElement(ProgramPane, { scenario: system.scenario, world: worldAt(shown) }),
    createElement(AsText, { title: '', rows: toldRowsOf(system, trace), cursor }),
  ];
  return textOf(createElement(ShownScenario, { value: system.scenario }, ...parts));
}
const own = { id: 'playground' };
const settingOf = (demo: Scenario): DemoSetting => ({
  kind: 'scenario',
  base: asToldOnItsPage(demo),
  model: null,
  knobs: null,
});

function engineWordsAfter(setting: DemoSetting, turn: Partial<Choices>): string[] {
  const turned = changeSetting(setting, { ...knobsOfSetting(setting), ...turn });
  if (turned.kind === 'refused') return [];
  return engineWordsIn(turned.system.scenario, textsOfRun(turned.system, firstTrace(turned.system)));
}

describe.each(scenarios)('$id', { timeout: 60_000 }, (demo) => {
  test('opens at its outcome, and its page has none of the engine’s units and names', () => {
    const pages = [pageOf(demo), pageOf(demo, { at: '0' })];
    for (const words of [asToldOnItsPage(demo).point, 'Replay'])
      expect(pages[0].replaceAll('\u00a0', ' ')).toContain(words);
    expect(engineWordsIn(asToldOnItsPage(demo), pages)).toEqual([]);
  });

  test('has none at any step, also with turned knobs', () => {
    const turns: Partial<Choices>[] = [{}, { clients: 3, fence: 'reads-and-writes' }];
    expect(turns.flatMap((turn) => engineWordsAfter(settingOf(demo), turn))).toEqual([]);
  });
});

test.each(lockIds)('Ann’s statement and the experiment have none with %s', (lock) => {
  const settings = [settingOf(scenarioById('pause-fence-writes')), firstExperiment];
  expect(settings.flatMap((setting) => engineWordsAfter(setting, { lock }))).toEqual([]);
});

test('a turned knob keeps Ann’s euros, and the picture, the table and the code agree', () => {
  const page = pageOf(scenarioById('pause-no-fence'), { fence: 'writes', at: '28' });
  for (const words of [
    'saves, token 35',
    'writes “€150”',
    'token 34 is lower than 35',
    'frozen 60 s',
    'ttl: 30_000',
    'PX 30000',
  ]) {
    expect(page).toContain(words);
  }
});

test.each([
  ['pause-no-fence', false],
  ['two-pauses-fence-writes', false],
  ['pause-fence-seal', true],
])('%s shows a token on the read only if the store records it: %s', (id, isRecorded) => {
  const page = pageOf(scenarioById(id), { at: '26' });
  expect([page.includes('read(lease.token)'), page.includes('read (token')]).toEqual([isRecorded, isRecorded]);
});

test('the transfers of a deadlock are Ann’s and Ben’s', () => {
  const page = pageOf(scenarioById('deadlock-detected'), { at: '19' });
  expect(page).toContain('waits for Ben');
  expect(page).not.toMatch(/alice|bob|each adds 1/);
});

test('an experiment with a real lease keeps its real times', () => {
  const page = pageOf(own, { lock: 'redis', ttl: '30000', network: '1-1' });
  expect(page).toMatch(/TTL\s+30 s/);
  expect(page).toMatch(/Network\s+1 ms/);
});

test('the failover loses Ann’s payment, as the lesson that leads to it says', () => {
  const page = pageOf(scenarioById('failover-forgets'));
  expect(page).toContain('€100');
  expect(page).not.toContain('invoice');
});

test('an experiment opens on its whole run, and does not praise a lock that met no fault', () => {
  const page = pageOf(own);
  expect(page).toContain('Nothing broke in this run, which had no fault.');
});

test('a demo in real time stays in it when a knob is turned', () => {
  expect(pageOf(scenarioById('seat-14a-locked-two'), { clients: '3' })).toMatch(/TTL\s+30 s/);
});

test('the slider of the lease never changes the scale', () => {
  expect(ttlStops(30).some(isRealLength)).toBe(false);
  expect(ttlStops(30_000).every(isRealLength)).toBe(true);
});

test.each(['seat-14a-paused', 'seat-14a-fenced', 'two-pauses-fence-writes', 'pause-fence-seal'])(
  '%s has the chapter’s tokens and money',
  (id) => {
    const page = pageOf(scenarioById(id), { at: '26' });
    for (const words of ['token 34', 'token 35', '€']) expect(page).toContain(words);
  },
);

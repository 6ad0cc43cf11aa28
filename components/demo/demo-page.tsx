// A demo on its own page.

import type { ReactNode } from 'react';
import { asToldOnItsPage } from '#content/scenarios/catalogue/page-scenes.ts';
import { searchedScenario } from '#content/scenarios/index.ts';
import type { DemoQuery } from '#lib/demo/demo-url.ts';
import { firstExperiment } from '#lib/demo/knobs-setting.ts';
import { isLongRun } from '#lib/demo/long-run.ts';
import type { Scenario } from '#lib/lock/index.ts';
import { AskedDemo, type RequestedDemo } from './asked-demo.tsx';
import { LongDemo } from './long-demo.tsx';

function Demo(asked: RequestedDemo): ReactNode {
  return isLongRun(asked.first, asked.query) ? <LongDemo {...asked} /> : <AskedDemo {...asked} />;
}

export function DemoAtFullWidth({ scenario, query }: { scenario: Scenario; query: DemoQuery }): ReactNode {
  const model = scenario.searchOn ? searchedScenario(scenario.id) : undefined;
  return (
    <Demo
      first={{ kind: 'scenario', base: asToldOnItsPage(scenario), model: model ?? null, knobs: null }}
      query={query}
    />
  );
}

/** The standard experiment with the settings in the address. */
export function ExperimentAtFullWidth(asked: Omit<RequestedDemo, 'first'>): ReactNode {
  return <Demo first={firstExperiment} {...asked} />;
}

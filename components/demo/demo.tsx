'use client';
// A demo in a lesson: a scenario to run, step through, change and search. The engine is deterministic, so the server
// and the page draw the same first picture. The knobs load when the reader opens them (tuned-demo.tsx).
import { type ComponentProps, type ComponentType, useEffect, useMemo, useRef, useState } from 'react';
import { assemble, type Backend, type Scenario, type System } from '#lib/lock/index.ts';
import type { TunedProps } from './knobs/tuned-demo.tsx';
import { type DemoProps, DemoView, type Model, openingOf } from './player/demo-view.tsx';
import { Fetching } from './player/panels.tsx';
import { type DemoState, firstState, useRun } from './player/use-demo.ts';
import type { VerdictPane } from './player/verdict.tsx';

function openAt(system: System, from: number | undefined): DemoState {
  const state = firstState(system, openingOf(system.scenario));
  return from === undefined ? state : { ...state, cursor: from };
}

function modelOf(model: Scenario | undefined, backend: Backend): Model | null {
  return model ? { system: assemble(model, backend), address: `/demos/${model.id}` } : null;
}

type VerdictType = typeof VerdictPane;
type Tuned = { readonly TunedDemo: ComponentType<TunedProps>; readonly opened: DemoState };

export function DemoFigure(props: DemoProps) {
  /** Set once the reader has opened the knobs. */
  const [tuned, setTuned] = useState<Tuned | null>(null);
  if (tuned) return <tuned.TunedDemo {...props} opened={tuned.opened} />;
  return <PlainDemo {...props} tune={setTuned} />;
}

function PlainDemo({ scenario, backend, model, from, tune, ...view }: DemoProps & { tune: (tuned: Tuned) => void }) {
  const opening = useMemo(() => assemble(scenario, backend), [scenario, backend]);
  const { system, state, send } = useRun(opening, (made) => openAt(made, from));
  const searched = useMemo(() => modelOf(model, backend), [model, backend]);
  const latest = useRef(state);
  latest.current = state;
  const playsOn = useRef(from !== undefined);
  useEffect(() => {
    if (!playsOn.current) return;
    playsOn.current = false;
    send({ do: 'run' });
  }, [send]);
  return (
    <DemoView
      {...view}
      system={system}
      state={state}
      send={send}
      searched={searched}
      address={`/demos/${scenario.id}`}
      Verdict={Verdict}
      knobs={
        <Fetching
          what="knobs"
          fetch={() =>
            import('./knobs/tuned-demo.tsx').then(({ TunedDemo }) =>
              tune({ TunedDemo, opened: { ...latest.current, running: false } }),
            )
          }
        />
      }
    />
  );
}

/** Loads the search when its fold is opened. */
function Verdict(props: ComponentProps<VerdictType>) {
  const [Pane, setPane] = useState<VerdictType | null>(null);
  if (Pane) return <Pane {...props} />;
  const fetch = () => import('./player/verdict.tsx').then(({ VerdictPane }) => setPane(() => VerdictPane));
  return <Fetching what="search" fetch={fetch} />;
}

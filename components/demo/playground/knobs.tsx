// The settings of the playground: the few that matter most, and all others for a fold. Values that do not go with the
// other settings cannot be chosen.
import type { ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';
import { Segments } from '#components/ui/choice/segments.tsx';
import { Switch } from '#components/ui/choice/switch.tsx';
import { knobsToPairs } from '#lib/demo/choices-url.ts';
import { faultInAOf, faultsInA } from '#lib/demo/fault-in-a.ts';
import { baseOf, fits } from '#lib/demo/knobs-setting.ts';
import { lockTitles, maxWork, networks, rangeWords, stops, timeLimitOf, ttlStops } from '#lib/demo/knobs-words.ts';
import {
  type Choices,
  capitalized,
  FENCES,
  type FencePolicy,
  LIMITS,
  lockIds,
  RELEASES,
  renewsEvery,
  settingTexts,
} from '#lib/lock/index.ts';
import { useWording } from '../player/use-wording.ts';
import { Faults } from './faults.tsx';
import { Choice, Field, Slider } from './fields.tsx';
import { FaultLengths } from './knobs-lengths.tsx';
import type { KnobsHook } from './knobs-state.ts';

const allows = ({ setting, knobs }: KnobsHook, change: Partial<Choices>): boolean =>
  fits(setting, { ...knobs, faults: [], ...change });

export function MainKnobs(hook: KnobsHook): ReactNode {
  const { knobs, shown, set, strike } = hook;
  const { time } = useWording();
  const limit = timeLimitOf(shown.system.scenario);
  const every = renewsEvery(knobs);
  return (
    <>
      <Choice
        name="Lock"
        value={knobs.lock}
        options={lockIds.map((id) => [id, lockTitles[id] ?? id])}
        choose={(lock) => set({ lock })}
      />
      {limit !== null && (
        <Slider
          name={limit === 'lease' ? 'TTL' : capitalized(limit)}
          values={ttlStops(knobs.ttl)}
          value={knobs.ttl}
          say={time}
          choose={(ttl) => set({ ttl })}
        />
      )}
      {knobs.ttl > 1 && (every !== null || allows(hook, { renew: 'third' })) && (
        <Field
          name="Heartbeat"
          control={(ids) => (
            <Switch {...ids} isOn={every !== null} onClick={() => set({ renew: every === null ? 'third' : 'none' })}>
              {every === null ? 'off' : `every ${time(every)}`}
            </Switch>
          )}
        />
      )}
      <Choice
        name="Store checks"
        value={knobs.fence}
        options={(Object.keys(FENCES) as FencePolicy[]).map((fence) => [fence, FENCES[fence], allows(hook, { fence })])}
        choose={(fence) => set({ fence: fence as FencePolicy })}
      />
      <Segments
        isBeside
        choice={{
          name: 'fault',
          question: 'Fault in A',
          value: faultInAOf(shown.system, shown.trace) ?? '',
          options: (['none', ...faultsInA] as const).map((kind) => ({
            value: kind,
            label: kind === 'pause' ? 'Freeze' : capitalized(kind),
            leadsTo: kind,
          })),
        }}
        onChoose={strike}
      />
    </>
  );
}

function wordsOf(knob: keyof Choices): { readonly name: string; readonly help: string } {
  const { label = knob, help } = settingTexts[knob];
  return { name: label, help };
}

export function MoreKnobs(hook: KnobsHook): ReactNode {
  const { setting, knobs, shown, set, replace } = hook;
  const wording = useWording();
  const { time } = wording;
  const base = baseOf(setting);
  const every = renewsEvery(knobs);
  const isTurned = setting.kind === 'scenario' ? setting.knobs !== null : knobsToPairs(base, knobs).length > 0;
  const clients = Array.from({ length: LIMITS.clients }, (_, index) => index + 1);
  return (
    <>
      <Slider
        {...wordsOf('clients')}
        values={base.clients > LIMITS.clients ? [...clients, base.clients] : clients}
        value={knobs.clients}
        say={String}
        choose={(count) => set({ clients: count })}
      />
      <Slider
        {...wordsOf('hold')}
        values={stops(knobs.hold, 0, maxWork)}
        value={knobs.hold}
        say={time}
        choose={(hold) => set({ hold })}
      />
      {every !== null && knobs.ttl > 1 && (
        <Slider
          name="Heartbeat every"
          values={stops(every, 1, knobs.ttl - 1)}
          value={every}
          say={time}
          choose={(renew) => set({ renew })}
        />
      )}
      {(knobs.release === 'blind' || allows(hook, { release: 'blind' })) && (
        <Choice
          {...wordsOf('release')}
          value={knobs.release}
          options={[
            ['safe', RELEASES.safe],
            ['blind', RELEASES.blind],
          ]}
          choose={(release) => set({ release: release === 'blind' ? 'blind' : 'safe' })}
        />
      )}
      <Choice
        {...wordsOf('network')}
        value={knobs.network.join('-')}
        options={networks(knobs.network).map((network) => [network.join('-'), rangeWords(network, wording)])}
        choose={(text) => set({ network: networks(knobs.network).find((one) => one.join('-') === text)! })}
      />
      <Faults setting={setting} scenario={shown.system.scenario} knobs={knobs} set={set} />
      {setting.kind === 'experiment' && <FaultLengths setting={setting} replace={replace} />}
      <Button size="small" className="mt-3" aria-disabled={!isTurned} onClick={() => isTurned && set(base)}>
        {setting.kind === 'experiment' ? 'Restore the defaults' : 'Restore the demo’s settings'}
      </Button>
    </>
  );
}

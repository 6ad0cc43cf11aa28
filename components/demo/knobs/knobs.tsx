'use client';
// The knobs of a demo, each with a short explanation. Values that do not go with the other settings cannot be chosen.
// If a turn changes another setting too, a sentence below says so.
import { Fragment, type ReactNode, useId } from 'react';
import { slider } from '#components/demo/player/controls.tsx';
import { useWording } from '#components/demo/player/use-wording.ts';
import { Button } from '#components/ui/button.tsx';
import { knobsToPairs } from '#lib/demo/choices-url.ts';
import { baseOf, type DemoSetting, scenarioOf } from '#lib/demo/knobs-setting.ts';
import {
  faultTexts,
  lockTitles,
  maxWork,
  networks,
  rangeWords,
  stops,
  summaryOf,
  timeLimitOf,
  timesWords,
  ttlStops,
} from '#lib/demo/knobs-words.ts';
import {
  type Choices,
  capitalized,
  type FaultKind,
  FENCES,
  type FencePolicy,
  faultCount,
  faultKinds,
  LIMITS,
  lockIds,
  properties,
  RELEASES,
  renewsEvery,
  type Scenario,
  settingTexts,
  withFaultCount,
} from '#lib/lock/index.ts';
import { FaultLengths } from './knobs-lengths.tsx';
import type { KnobsHook } from './knobs-state.ts';

export function KnobsPane({ setting, knobs, notes, set, replace }: KnobsHook) {
  const wording = useWording();
  const { time } = wording;
  const made = scenarioOf(setting);
  const scenario = made.kind === 'scenario' ? made.scenario : null;
  const limit = scenario ? timeLimitOf(scenario) : 'lease';
  const base = baseOf(setting);
  const can = (change: Partial<Choices>) => fits(setting, { ...knobs, faults: [], ...change });
  const every = renewsEvery(knobs);
  const releases = can({ release: 'blind' }) || knobs.release === 'blind';
  const touched = setting.kind === 'scenario' ? setting.knobs !== null : knobsToPairs(base, knobs).length > 0;
  return (
    <div>
      <div className="grid gap-x-10 gap-y-5 sm:grid-cols-2">
        <Choice
          {...wordsOf('lock')}
          value={knobs.lock}
          options={lockIds.map((id) => [id, lockTitles[id] ?? id])}
          choose={(id) => set({ lock: id })}
        />
        {setting.kind === 'experiment' && <Question setting={setting} replace={replace} />}
        <Slider
          {...wordsOf('clients')}
          values={upTo(LIMITS.clients, base.clients)}
          value={knobs.clients}
          say={(n) => `${n}`}
          choose={(clients) => set({ clients })}
        />
        {limit === null ? (
          <Absent name="Time limit">
            {wording.hold === null
              ? 'This approach uses no lock, so there is none.'
              : 'This lock has none that you can set here.'}
          </Absent>
        ) : (
          <Slider
            {...wordsOf('ttl')}
            {...(limit !== 'lease' && {
              name: capitalized(limit),
              help: 'A silent holder loses the lock after this time.',
            })}
            values={ttlStops(knobs.ttl)}
            value={knobs.ttl}
            say={time}
            choose={(ttl) => set({ ttl })}
          />
        )}
        {knobs.ttl > 1 && (every !== null || can({ renew: 1 })) && (
          <Slider
            {...wordsOf('renew')}
            help="How often the holder tells the service that it is alive."
            values={[0, ...stops(every ?? 1, 1, knobs.ttl - 1)]}
            value={every ?? 0}
            say={(length) => (length === 0 ? 'never' : `every ${time(length)}`)}
            choose={(length) => set({ renew: length === 0 ? 'none' : length })}
          />
        )}
        <Slider
          {...wordsOf('hold')}
          values={stops(knobs.hold, 0, maxWork)}
          value={knobs.hold}
          say={time}
          choose={(hold) => set({ hold })}
        />
        <Choice
          {...wordsOf('fence')}
          value={knobs.fence}
          options={(Object.keys(FENCES) as FencePolicy[]).map((fence) => [fence, FENCES[fence], can({ fence })])}
          choose={(fence) => set({ fence: fence as FencePolicy })}
        />
        {releases && (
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
          choose={(text) => {
            const network = networks(knobs.network).find((one) => one.join('-') === text);
            if (network) set({ network });
          }}
        />
      </div>
      {scenario && <Faults setting={setting} scenario={scenario} knobs={knobs} set={set} />}
      {setting.kind === 'experiment' && <FaultLengths setting={setting} replace={replace} />}
      <div className="mt-4 flex min-h-11 flex-wrap items-center gap-x-4 gap-y-2">
        <Button size="small" aria-disabled={!touched} onClick={() => touched && set(base)}>
          {setting.kind === 'experiment' ? 'Restore the defaults' : 'Restore the demo’s settings'}
        </Button>
        <p role="status" className="min-w-0 flex-1 basis-60 text-sm">
          {notes.join(' ')}
        </p>
      </div>
    </div>
  );
}

function wordsOf(knob: keyof Choices): { readonly name: string; readonly help: string } {
  const { label = knob, help } = settingTexts[knob];
  return { name: label, help };
}

function fits(setting: DemoSetting, knobs: Choices): boolean {
  const to = setting.kind === 'scenario' ? { ...setting, knobs } : { ...setting, choices: knobs };
  return scenarioOf(to).kind === 'scenario';
}

function upTo(max: number, now: number): readonly number[] {
  const usual = Array.from({ length: max }, (_, index) => index + 1);
  return now > max ? [...usual, now] : usual;
}

const field =
  'min-h-11 w-full min-w-0 rounded-[3px] border border-muted bg-paper px-2 text-[0.9375rem] text-ink hover:border-ink';

function Choice({
  name,
  help,
  value,
  options,
  choose,
}: {
  name: string;
  help: string;
  value: string;
  /** The third item says whether the option can be chosen. Left out: it can. */
  options: readonly (readonly [value: string, text: string, can?: boolean])[];
  choose: (value: string) => void;
}) {
  const id = useId();
  return (
    <div className="min-w-0">
      <label htmlFor={id} className="font-medium">
        {name}
      </label>
      <select
        id={id}
        value={value}
        aria-describedby={`${id}help`}
        onChange={({ target }) => choose(target.value)}
        className={`mt-1 ${field}`}
      >
        {options.map(([one, text, can = true]) => (
          <option key={one} value={one} disabled={!can && one !== value}>
            {text}
          </option>
        ))}
      </select>
      <Help id={`${id}help`}>{help}</Help>
    </div>
  );
}

function Slider({
  name,
  help,
  values,
  value,
  say,
  choose,
}: {
  name: string;
  help: string;
  values: readonly number[];
  value: number;
  say: (value: number) => string;
  choose: (value: number) => void;
}) {
  const id = useId();
  return (
    <div className="min-w-0">
      <label htmlFor={id} className="flex justify-between gap-3 font-medium">
        {name}
        <output htmlFor={id} className="font-normal text-muted tabular-nums">
          {say(value)}
        </output>
      </label>
      <input
        id={id}
        type="range"
        min={0}
        max={values.length - 1}
        value={values.indexOf(value)}
        aria-valuetext={say(value)}
        aria-describedby={`${id}help`}
        onChange={({ target }) => choose(values[Number(target.value)] ?? value)}
        className={`mt-1 block w-full ${slider}`}
      />
      <Help id={`${id}help`}>{help}</Help>
    </div>
  );
}

function Absent({ name, children }: { name: string; children: ReactNode }) {
  return (
    <div className="min-w-0">
      <p className="font-medium">{name}</p>
      <p className="mt-1 text-[0.9375rem] text-muted">{children}</p>
    </div>
  );
}

function Help({ id, children }: { id: string; children: ReactNode }) {
  return (
    <p id={id} className="mt-1 text-sm text-muted">
      {children}
    </p>
  );
}

function Question({
  setting,
  replace,
}: {
  setting: Extract<DemoSetting, { kind: 'experiment' }>;
  replace: (to: DemoSetting) => void;
}) {
  return (
    <Choice
      name="Question"
      help="The guarantee that the search tries to break."
      value={setting.property}
      options={properties.map(({ id, title }) => [
        id,
        title,
        scenarioOf({ ...setting, property: id }).kind === 'scenario',
      ])}
      choose={(property) => replace({ ...setting, property })}
    />
  );
}

/** How many faults of each kind may happen. Kinds that are impossible with this lock are only named. */
function Faults({
  setting,
  scenario,
  knobs,
  set,
}: {
  setting: DemoSetting;
  scenario: Scenario;
  knobs: Choices;
  set: KnobsHook['set'];
}) {
  const known = setting.kind === 'scenario' ? baseOf(setting).faults : knobs.faults;
  const withCount = (kind: FaultKind, atMost: number) => withFaultCount(knobs, kind, atMost, known);
  const possible = (kind: FaultKind) =>
    faultCount(knobs, kind) > 0 || (follows(scenario, kind) && fits(setting, withCount(kind, 1)));
  const offered = faultKinds.filter(possible);
  const missing = faultKinds.filter((kind) => !possible(kind));
  return (
    <fieldset className="mt-6 min-w-0">
      <legend className="font-medium">What may go wrong, and how often</legend>
      <ul className="mt-1 grid list-none gap-x-10 pl-0 sm:grid-cols-2">
        {offered.map((kind) => (
          <Fault
            key={kind}
            kind={kind}
            atMost={faultCount(knobs, kind)}
            choose={(atMost) => set({ faults: withCount(kind, atMost).faults })}
          />
        ))}
      </ul>
      {missing.length > 0 && (
        <p className="mt-2 text-sm text-muted">
          Not possible here: {missing.map((kind) => faultTexts[kind][0].toLowerCase()).join(', ')}. A restart or a wipe
          needs a crash first, and a heal needs a partition.
        </p>
      )}
    </fieldset>
  );
}

/** A restart needs a crash before it, and a heal needs a partition. */
function follows({ faults, clients }: Scenario, kind: FaultKind): boolean {
  const before = (wanted: FaultKind, whom: (id: string) => boolean) =>
    faults.some((rule) => rule.kind === wanted && rule.atMost > 0 && rule.targets.some(whom));
  switch (kind) {
    case 'restart':
      return before('crash', (id) => id in clients);
    case 'wipe':
      return before('crash', (id) => !(id in clients));
    case 'heal':
      return before('partition', () => true);
    default:
      return true;
  }
}

function Fault({ kind, atMost, choose }: { kind: FaultKind; atMost: number; choose: (atMost: number) => void }) {
  const id = useId();
  const [name, what] = faultTexts[kind];
  return (
    <li className="mt-0! flex items-center gap-3 border-t border-line py-1.5">
      <label htmlFor={id} className="min-w-0 flex-1 text-[0.9375rem] leading-snug">
        <span className={atMost > 0 ? 'font-medium' : ''}>{name}</span>{' '}
        <span className="block text-sm text-muted">{what}</span>
      </label>
      <select
        id={id}
        value={atMost}
        onChange={({ target }) => choose(Number(target.value))}
        className={`${field} w-auto! shrink-0 ${atMost > 0 ? 'border-ink font-medium' : ''}`}
      >
        {upToNine(atMost).map((n) => (
          <option key={n} value={n}>
            {timesWords(n)}
          </option>
        ))}
      </select>
    </li>
  );
}

/** An address may ask for more than three of a kind, but few such searches finish. */
function upToNine(now: number): readonly number[] {
  return [0, 1, 2, 3, ...(now > 3 ? [now] : [])];
}

/** The settings in one line. Changed ones stand out. */
export function KnobsSummary({
  setting,
  knobs,
  scenario,
}: Pick<KnobsHook, 'setting' | 'knobs'> & { scenario: Scenario }) {
  const parts = summaryOf(scenario, baseOf(setting), knobs);
  const whole = setting.kind === 'experiment';
  return (
    <p className="min-h-6 text-sm leading-6 text-muted">
      {parts.map(({ text, turned }, at) => (
        <Fragment key={text}>
          {at > 0 && ', '}
          {turned && !whole ? (
            <strong className="font-semibold text-ink">
              {text}
              <span className="sr-only"> (changed)</span>
            </strong>
          ) : (
            text
          )}
        </Fragment>
      ))}
      .
    </p>
  );
}

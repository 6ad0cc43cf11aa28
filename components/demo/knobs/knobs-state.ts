'use client';
// The knobs of one demo: their setting, what the last turn moved along, and why a turn was not possible.
import { useCallback, useRef, useState } from 'react';
import { changeSetting, type DemoSetting, knobsOfSetting } from '#lib/demo/knobs-setting.ts';
import type { Choices, System } from '#lib/lock/index.ts';

export type KnobsHook = {
  readonly setting: DemoSetting;
  readonly knobs: Choices;
  readonly notes: readonly string[];
  readonly set: (change: Partial<Choices>) => void;
  /** Other choices of the experiment than its knobs. */
  readonly replace: (setting: DemoSetting) => void;
};

/** A slider passes many stops. */
const sliders: readonly (keyof Choices)[] = ['clients', 'ttl', 'renew', 'hold'];

/** `setting` has made `system`, the one on screen. `changed` shows another; `by` names the slider that was moved. */
export function useKnobs(
  setting: DemoSetting,
  system: System,
  changed: (system: System, setting: DemoSetting, by: string | undefined) => void,
): KnobsHook {
  const [said, setSaid] = useState<{ readonly of: System; readonly notes: readonly string[] } | null>(null);
  const latest = useRef({ setting, system, changed });
  latest.current.setting = setting;
  latest.current.system = system;
  latest.current.changed = changed;
  const setNotes = useCallback((notes: readonly string[]) => setSaid({ of: latest.current.system, notes }), []);

  const turned = useCallback(
    (from: DemoSetting, choices: Choices, by?: string) => {
      const result = changeSetting(from, choices);
      if (result.kind === 'refused') return setNotes([`Not possible: ${result.why}.`]);
      latest.current.setting = result.setting;
      latest.current.system = result.system;
      setNotes(result.notes);
      latest.current.changed(result.system, result.setting, by);
    },
    [setNotes],
  );

  const replace = useCallback((to: DemoSetting) => turned(to, knobsOfSetting(to)), [turned]);
  const set = useCallback(
    (change: Partial<Choices>) => {
      const { setting: now } = latest.current;
      const by = sliders.find((name) => Object.keys(change).every((changed) => changed === name));
      const choices = { ...knobsOfSetting(now), ...change };
      // A turn made during hydration arrives twice. The second would clear its notes and add a step to undo.
      if (JSON.stringify(choices) !== JSON.stringify(knobsOfSetting(now))) turned(now, choices, by);
    },
    [turned],
  );
  const notes = said?.of === system ? said.notes : [];
  return { setting, knobs: knobsOfSetting(setting), notes, set, replace };
}

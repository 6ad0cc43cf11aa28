// The switches and presses of a live demo, and their address: `?on=heartbeat,token&do=freeze@8-62`, in seconds.
import type { Ms } from '#lib/lock/index.ts';
import type { LiveButton, LiveControls, LivePress, LiveRow, LiveSetting } from './live-demo.ts';

export const maxPresses = 6;

export const maxPressesOf = ({ rows }: LiveControls): number => (rows ? 1 : maxPresses);

export const openRowOf = ({ rows }: LiveControls, on: readonly string[]): LiveRow | undefined =>
  rows?.find(({ id }) => on.includes(id));

/** Without the open row. */
export const switchesOn = ({ switches }: LiveControls, on: readonly string[]): string[] =>
  switches.flatMap(({ id }) => (on.includes(id) ? id : []));

/** Names a fault under a design, whatever its moment. */
export const caseOf = (controls: LiveControls, fault: string, on: readonly string[]): string =>
  [fault, ...switchesOn(controls, on)].join();

export const isSafe = ({ safeWith }: LiveControls, on: readonly string[]): boolean =>
  safeWith?.every((id) => on.includes(id)) ?? false;

export const pressOf = (button: LiveButton, at: Ms): LivePress =>
  button.kind === 'pause' && button.lasts ? { id: button.id, at, until: at + button.lasts } : { id: button.id, at };

/** Also turns on what the switch needs, and turns off what no longer fits. It opens and closes a row too. */
export function withSwitch(controls: LiveControls, on: readonly string[], id: string, isOn: boolean): string[] {
  const { switches } = controls;
  const row =
    (isOn && openRowOf(controls, [id])) ||
    openRowOf(
      controls,
      on.filter((one) => one !== id),
    );
  const turned = switches.find((one) => one.id === id);
  const switched = switches.flatMap((one) => {
    if (one.id === id) return isOn ? id : [];
    if (isOn && one.id === turned?.needs) return one.id;
    const clashes = one.forTry === 'alone' || turned?.forTry === 'alone' || one.excludes === id;
    const isExcluded = isOn ? clashes : one.needs === id;
    return on.includes(one.id) && !isExcluded ? one.id : [];
  });
  return row ? [...switched, row.id] : switched;
}

/** The press that keeps A frozen at this moment, if the reader can wake A. Its crash ends that. */
export function pauseAt({ buttons }: LiveControls, presses: readonly LivePress[], now: Ms): LivePress | undefined {
  const made = (kind: 'crash' | 'pause'): readonly LivePress[] =>
    presses.filter(
      ({ id, at }) => at <= now && buttons.some((one) => one.id === id && one.kind === kind && one.node === 'A'),
    );
  if (buttons.some((one) => one.kind === 'pause' && one.lasts)) return undefined;
  return made('crash').length > 0 ? undefined : made('pause').find(({ until }) => until === undefined || now < until);
}

export function queryOf({ on, presses }: LiveSetting): string {
  const texts = presses.map((one) => `${one.id}@${one.at / 1000}${one.until ? `-${one.until / 1000}` : ''}`);
  return `?on=${on.join(',')}&do=${texts.join(',')}`;
}

const msOf = (seconds: string): Ms => Math.round(1000 * Number(seconds));

function readPress({ buttons }: LiveControls, text: string): LivePress | [] {
  const [, id, from, to] = /^([a-z]+)@(\d{1,2}(?:\.\d)?)(?:-(\d{1,2}(?:\.\d)?))?$/.exec(text) ?? [];
  const button = buttons.find((one) => one.id === id);
  if (!button || from === undefined) return [];
  const press = pressOf(button, msOf(from));
  if (to === undefined || msOf(to) === press.until) return press;
  return button.kind === 'pause' && !button.lasts && msOf(to) > press.at ? { ...press, until: msOf(to) } : [];
}

/** From the values of `on` and `do`. Null if they name something that the demo does not have. */
export function readSetting(controls: LiveControls, on: string, made: string): LiveSetting | null {
  const partsOf = (list: string): string[] =>
    list
      .toLowerCase()
      .split(/[,\s]+/)
      .filter(Boolean);
  const ids = partsOf(on);
  const texts = partsOf(made);
  if (texts.length > maxPressesOf(controls) || ids.length > controls.switches.length + (controls.rows ? 1 : 0))
    return null;
  const presses = texts.flatMap((text) => readPress(controls, text)).sort((one, two) => one.at - two.at);
  const switched = ids.reduce<string[]>((sofar, id) => withSwitch(controls, sofar, id, true), []);
  return presses.length === texts.length && ids.every((id) => switched.includes(id)) ? { on: switched, presses } : null;
}

// The switches and the buttons of a live demo.
import { type ReactNode, useId } from 'react';
import { Button } from '#components/ui/button.tsx';
import { Switch } from '#components/ui/choice/switch.tsx';
import type { LiveControls, LiveSetting } from '#lib/demo/live/live-demo.ts';
import { pauseAt } from '#lib/demo/live/setting.ts';
import type { Live } from './use-live.ts';

type PartProps = { readonly controls: LiveControls; readonly live: Live };

/** It describes its button, and is no part of the button's name. */
function Hint({ id, text }: { readonly id: string; readonly text: string }): ReactNode {
  return (
    <span id={id} aria-hidden="true" className="block text-xs/3.5 font-normal">
      {text}
    </span>
  );
}

export function Switches({ controls, live, asked }: PartProps & { readonly asked: LiveSetting }): ReactNode {
  const hints = useId();
  const { on } = live.run.setting;
  const shown = controls.switches.filter(({ id, forTry }) => !forTry || asked.on.includes(id));
  const isNext = (id: string): boolean => live.verdict?.next.includes(id) ?? false;
  // Three long names fit into one row only if each takes two lines.
  const wraps = shown.filter(({ name }) => name.includes(' ')).length > 2;
  return (
    <div
      className={`flex flex-wrap @max-[52rem]:-my-0.5 @min-[52rem]:text-[0.9375rem] ${shown.length > 2 ? 'justify-between text-[0.8125rem]' : 'gap-x-6'}`}
    >
      {shown.map(({ id, name, hint }) => (
        <Switch
          key={id}
          isOn={on.includes(id)}
          isNext={isNext(id)}
          aria-describedby={hint && hints + id}
          onPointerDown={live.clock.hold}
          onClick={() => live.toggle(id)}
        >
          <span className={wraps ? 'w-min text-left leading-4 whitespace-normal' : 'text-left'}>
            {name}
            {hint && <Hint id={hints + id} text={hint} />}
          </span>
        </Switch>
      ))}
    </div>
  );
}

const pressClass =
  'flex-1 -scroll-mb-6 transition-none! px-1! py-0! leading-4 @min-[52rem]:min-h-13 @min-[52rem]:text-[0.9375rem]';

export function Presses({ controls, live }: PartProps): ReactNode {
  const hints = useId();
  const { run, clock } = live;
  const isOver = clock.now >= run.timeline.end && run.outcome !== 'waiting';
  const pause = isOver ? undefined : pauseAt(controls, run.setting.presses, clock.now);
  const next = run.setting.presses.length === 0 ? controls.buttons[0]?.id : pause?.until === undefined && pause?.id;
  // Rows take one fault at a time, so their buttons are a choice.
  const chosen = controls.rows && run.setting.presses[0]?.id;
  return (
    <div className="flex gap-1.5">
      {controls.buttons.map(({ id, name, hint }) => (
        <Button
          key={id}
          variant={id === (chosen ?? next) ? 'primary' : 'quiet'}
          aria-pressed={controls.rows && id === chosen}
          aria-describedby={hint && id !== pause?.id ? hints + id : undefined}
          className={`${pressClass} ${hint ? 'grow-0 basis-42 flex-col gap-0!' : ''}`}
          onPointerDown={() => live.touch(id)}
          onClick={() => live.press(id)}
        >
          {id === pause?.id ? 'Wake A' : name}
          {hint && id !== pause?.id && <Hint id={hints + id} text={hint} />}
        </Button>
      ))}
      {!controls.rows && (
        <Button className={pressClass} onClick={live.search}>
          {live.notice === 'searching' ? 'Stop searching' : 'Break it for me'}
        </Button>
      )}
    </div>
  );
}

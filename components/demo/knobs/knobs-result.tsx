// The result of the run in one line. It stays in sight while the reader turns knobs, since a phone has the picture far
// above. It is about the whole run, whatever moment the reader looks at.

import { useMemo, useRef } from 'react';
import { isOver } from '#components/demo/player/use-demo.ts';
import { Button } from '#components/ui/button.tsx';
import { continueNaturally } from '#lib/demo/trace-of.ts';
import { toldTrace, wordingOf } from '#lib/demo/wording.ts';
import { chronicle, count, type System, scriptOf, type Trace } from '#lib/lock/index.ts';

export function KnobsResult({ system, trace }: { system: System; trace: Trace }) {
  const whole = useMemo(() => (isOver(trace) ? trace : continueNaturally(system, scriptOf(trace))), [system, trace]);
  const { headline, broken, rest } = useMemo(() => resultOf(system, whole), [system, whole]);
  const place = useRef<HTMLDivElement>(null);
  const look = () => {
    const picture = place.current?.closest('[data-demo]')?.querySelector<HTMLElement>('[data-picture]');
    picture?.scrollIntoView({ block: 'start' });
    picture?.focus({ preventScroll: true });
  };
  return (
    <div
      ref={place}
      className="top-0 z-10 mb-4 border-b border-line bg-paper pt-1 pb-2 [@media(min-height:30rem)]:sticky"
    >
      {/* The height is fixed, so that the knob stays under the finger. */}
      <p role="status" className="text-[0.9375rem] leading-6">
        <span className={`line-clamp-2 h-12 font-medium ${broken ? 'text-broken' : ''}`} title={headline}>
          {headline}
        </span>{' '}
        <span className="block h-6 truncate text-sm leading-6 text-muted tabular-nums pr-28">{rest}</span>
      </p>
      <p className="-mt-6 flex h-6 justify-end">
        <Button variant="plain" size="small" className="-my-1.5 px-0!" onClick={look}>
          See the picture
        </Button>
      </p>
    </div>
  );
}

export type KnobsOutcome = { readonly headline: string; readonly broken: boolean; readonly rest: string };

/** The picture's verdict in a few words. */
export function resultOf(system: System, whole: Trace): KnobsOutcome {
  const { endsAt, messages, accesses, endings } = chronicle(whole, system);
  const refused = accesses.filter(({ accepted }) => !accepted).length;
  const done = endings.filter(({ outcome }) => outcome === 'done').length;
  const clients = Object.keys(system.scenario.clients).length;
  const { time } = wordingOf(system.scenario);
  const [first] = toldTrace(system, whole).violations;
  const at = first && whole.steps[first.step]?.at.$at;
  const all = done === clients ? 'and all clients finished' : `and ${done} of ${count(clients, 'client')} finished`;
  const headline = first ? `Broken at ${time(at ?? 0)}: ${first.words}` : `Nothing is broken in this run, ${all}.`;
  const rest = [
    ...(whole.violations.length > 1 ? [`${whole.violations.length} guarantees broken`] : []),
    ...(refused > 0 ? [`${refused} refused`] : []),
    `ends at ${time(endsAt)}`,
    count(messages.length, 'message'),
  ];
  return { headline, broken: first !== undefined, rest: `${rest.join(', ')}.` };
}

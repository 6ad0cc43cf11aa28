// The program of each client as code. It marks the line that runs next, and says why a client waits.

import { memo } from 'react';
import { ClientSign, ink, soft } from '#components/story/shapes.tsx';
import { codeOf } from '#lib/demo/program-code.ts';
import { type NodeId, programState, type Scenario, type World } from '#lib/lock/index.ts';
import { useWording } from './use-wording.ts';

export const ProgramPane = memo(function ProgramPane({ scenario, world }: { scenario: Scenario; world: World }) {
  const clients = Object.entries(scenario.clients);
  const [first] = clients;
  if (clients.length > 3 && first) {
    return (
      <div>
        <p className="mb-2 text-sm text-muted">Each of the {clients.length} requests runs this code.</p>
        <Code
          lines={codeOf(scenario, first[1])}
          lit={null}
          hue={0}
          label={`${scenario.title}: program of each request`}
        />
      </div>
    );
  }
  return (
    <div className="grid grid-cols-[repeat(auto-fit,minmax(min(24rem,100%),1fr))] gap-x-8 gap-y-5">
      {clients.map(([id, program], hue) => (
        <Client key={id} title={scenario.title} id={id} hue={hue % 4} world={world} lines={codeOf(scenario, program)} />
      ))}
    </div>
  );
});

function Client({
  title,
  id,
  hue,
  world,
  lines,
}: {
  title: string;
  id: NodeId;
  hue: number;
  world: World;
  lines: readonly string[];
}) {
  const wording = useWording();
  const { name } = wording;
  const { line, waits } = programState(world, id, wording);
  return (
    <div className="min-w-0">
      <p className="mb-1.5 flex items-baseline gap-2 text-sm">
        <ClientSign hue={hue} id={name(id)} />
        <span className="text-muted">{waits ?? 'ready'}</span>
      </p>
      <Code lines={lines} lit={line} hue={hue} label={`${title}: program of client ${name(id)}`} />
    </div>
  );
}

function Code({
  lines,
  lit,
  hue,
  label,
}: {
  lines: readonly string[];
  lit: number | null;
  hue: number;
  label: string;
}) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scroll container must be reachable by keyboard
    <section className="overflow-x-auto" tabIndex={0} aria-label={label}>
      <ol translate="no" className="min-w-max list-none pl-0 font-mono text-[0.8125rem] leading-6 tracking-[-0.01em]">
        {lines.map((text, at) => (
          <li
            key={at}
            aria-current={at === lit ? 'step' : undefined}
            className="mt-0! border-l-2 border-line pr-2 pl-2.5 whitespace-pre"
            style={at === lit ? { borderColor: ink(hue), background: soft(hue) } : undefined}
          >
            {text}
          </li>
        ))}
      </ol>
    </section>
  );
}

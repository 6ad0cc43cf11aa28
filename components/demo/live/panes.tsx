// Below a live demo's picture: its code with each worker's place in it, and the thing that can be harmed.
import { memo, type ReactNode } from 'react';
import { toneColour } from '#components/story/marks.tsx';
import { ClientShape, soft } from '#components/story/shapes.tsx';
import { TwoTickets } from '#components/story/tickets.tsx';
import type { LiveStatus, Stake } from '#lib/demo/live/live-demo.ts';

type CodeProps = { readonly code: readonly string[]; readonly lines: LiveStatus['lines'] };

export const CodePane = memo(function CodePane({ code, lines }: CodeProps): ReactNode {
  return (
    <section
      aria-label="The code"
      className="h-20 font-mono text-xs/5 tracking-[-0.04em] whitespace-pre @min-[20rem]:@max-[21.5rem]:text-[0.6875rem] @min-[52rem]:h-30 @min-[52rem]:text-base/[1.875rem] @min-[52rem]:tracking-normal"
    >
      {code.map((text, line) => (
        <p
          key={text}
          className="flex items-center"
          style={lines.includes(line) ? { background: soft(lines.indexOf(line)) } : undefined}
        >
          <span className="flex w-7 shrink-0 -space-x-1 @min-[52rem]:w-9">
            {lines.map((at, hue) => at === line && <ClientShape key={hue} hue={hue} />)}
          </span>
          <span translate="no">
            {text.split('*').map((part, at) =>
              at % 2 === 0 ? (
                part
              ) : (
                <b key={at} className="bg-right-soft text-held">
                  {part}
                </b>
              ),
            )}
          </span>
        </p>
      ))}
    </section>
  );
});

export const StakePane = memo(function StakePane({
  stake: { title, rows, tickets },
}: {
  readonly stake: Stake;
}): ReactNode {
  return (
    <section
      aria-label={title}
      className="flex h-20 flex-col bg-raised px-1.5 py-0.5 text-xs/3.5 whitespace-nowrap tabular-nums @min-[52rem]:h-30 @min-[52rem]:px-3 @min-[52rem]:py-1 @min-[52rem]:text-[0.9375rem]/5"
    >
      <p className="font-semibold">{title}</p>
      {tickets !== undefined && <TwoTickets sold={tickets} />}
      {rows.map(({ name, value, tone }, at) => (
        <p
          key={at}
          className="group/row flex items-baseline justify-between text-muted last:mt-auto last:border-t"
          style={tone === undefined ? undefined : { color: toneColour(tone) }}
        >
          {name}{' '}
          <span className="group-last/row:font-serif group-last/row:text-[1.5em]/[1.05] group-last/row:font-[620]">
            {value}
          </span>
        </p>
      ))}
    </section>
  );
});

// Seat 14A and the tickets that were sold for it. Each one after the first is red.
import { memo, type ReactNode } from 'react';

const outline = 'M0 0h36v6a3 3 0 0 0 0 6v6h-36v-6a3 3 0 0 0 0-6z';

function Ticket({ index, sold, x, y }: { index: number; sold: number; x: number; y: number }): ReactNode {
  if (index >= sold) return <path d={outline} transform={`translate(${x} ${y})`} fill="none" stroke="var(--line)" />;
  const tilt = index === 0 ? 0 : ((index * 37) % 13) - 6;
  return (
    <g data-ticket="" transform={`translate(${x} ${y}) rotate(${tilt} 18 9)`}>
      <path d={outline} className={index === 0 ? 'fill-ink stroke-ink' : 'fill-broken-soft stroke-broken'} />
      <text x={18} y={13.2} className={index === 0 ? 'fill-paper' : 'fill-broken'}>
        14A
      </text>
    </g>
  );
}

const lettering = { fontSize: 12, fontWeight: 650, textAnchor: 'middle' } as const;

export function TwoTickets({ sold }: { sold: number }): ReactNode {
  return (
    <svg role="img" aria-label={`${sold} sold`} viewBox="0 0 82 24" className="max-h-12 w-full" {...lettering}>
      {[0, 1].map((index) => (
        <Ticket key={index} index={index} sold={sold} x={2 + 42 * index} y={3} />
      ))}
    </svg>
  );
}

export function TicketCount({ sold }: { sold: number }): ReactNode {
  return (
    <span className="font-serif text-2xl font-[620]">
      One seat,{' '}
      <span className={sold > 1 ? 'text-broken' : undefined}>
        {['no ticket', 'one ticket', 'two tickets'][sold] ?? `${sold} tickets`}
      </span>
    </span>
  );
}

const perRow = 7;

export const SeatAndTickets = memo(function SeatAndTickets({
  sold,
  buyers,
}: {
  sold: number;
  buyers: number;
}): ReactNode {
  return (
    <svg
      aria-hidden="true"
      viewBox="0 0 388 152"
      className="mt-1 w-full sm:mt-2 sm:mb-3 max-w-[32rem] font-sans"
      {...lettering}
    >
      <path d="M26 130l-6 20m56-20l6 20M10 150h82" fill="none" stroke="var(--muted)" strokeWidth={3} />
      <g fill="var(--raised)" stroke="var(--ink)" strokeWidth={2}>
        <rect x={15} y={3} width={72} height={108} rx={18} />
        <rect x={27} y={3} width={48} height={32} rx={4} fill="var(--ink)" />
        <rect x={2} y={78} width={14} height={44} rx={6} />
        <rect x={86} y={78} width={14} height={44} rx={6} />
        <rect x={11} y={104} width={80} height={28} rx={9} />
      </g>
      <text x={51} y={25.5} fontSize={18} fill="var(--paper)">
        14A
      </text>
      {Array.from({ length: buyers }, (_, index) => (
        <Ticket
          key={index}
          index={index}
          sold={sold}
          x={110 + 40 * (index % perRow)}
          y={3 + 21.3 * Math.floor(index / perRow)}
        />
      ))}
    </svg>
  );
});

export function SoldTickets(tickets: { sold: number; buyers: number }): ReactNode {
  return (
    <>
      <TicketCount sold={tickets.sold} />
      <SeatAndTickets {...tickets} />
    </>
  );
}

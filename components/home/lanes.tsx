// Draws a run of the home page: a lock, two clients and a seat, up to the moment `at`.
import { ClientSign } from '#components/demo/picture/shapes.tsx';
import type { LanePicture } from '#lib/demo/story.ts';
import { ink, soft } from '#lib/timeline/hues.ts';

const laneHeight = 56;
const barHeight = 26;
const percent = (share: number) => `${(100 * share).toFixed(1)}%`;

export function Lanes({ picture, at, label }: { picture: LanePicture; at: number; label: string }) {
  const { clients, records, beliefs, pauses, accesses } = picture;
  const middle = (lane: number) => laneHeight * (lane + 0.5);
  const laneOf = (who: string) => middle(1 + clients.indexOf(who));
  const seat = middle(clients.length + 1);
  const height = laneHeight * (clients.length + 2);
  const sold = accesses.filter(({ what }) => what === 'sells');
  const hasTokens = records.some(({ token }) => token !== null);
  const tickets = sold.filter((access) => access.at <= at).length;
  const lines = [...Array(clients.length + 2).keys()].map(middle);
  return (
    <div>
      <p className="font-serif text-[1.625rem] leading-tight sm:text-[2.125rem]">
        {clients.length} requests, one lock,{' '}
        <span className={`font-[680] whitespace-nowrap ${tickets > 1 ? 'text-broken' : ''}`}>
          <span className="tabular-nums">{tickets}</span> {tickets === 1 ? 'ticket' : 'tickets'} sold
        </span>
      </p>
      <div className="mt-4 flex border-y border-line">
        <div aria-hidden="true" className="relative w-15 shrink-0 text-sm font-medium text-muted sm:w-20">
          {[hasTokens ? 'lock, counter' : 'lock', ...clients, 'seat 14A'].map((name, lane) => (
            <span key={name} className="absolute left-0 -translate-y-1/2 leading-tight" style={{ top: middle(lane) }}>
              {clients.includes(name) ? <ClientSign hue={lane - 1} id={name} /> : name}
            </span>
          ))}
        </div>
        <div role="img" aria-label={label} className="relative min-w-0 flex-1 overflow-hidden" style={{ height }}>
          <svg width="100%" height={height} aria-hidden="true" className="block font-sans">
            <defs>
              <pattern id="home-pause" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                <path d="M1 0V6" stroke="var(--muted)" strokeWidth="1.25" />
              </pattern>
            </defs>
            {lines.map((y) => (
              <line key={y} x1="0" x2="100%" y1={y} y2={y} stroke="var(--line)" />
            ))}
            {accesses.map((access) => (
              <line
                key={access.at}
                x1={percent(access.at)}
                x2={percent(access.at)}
                y1={laneOf(access.who)}
                y2={access.what === 'refused' ? seat - 14 : seat}
                stroke={ink(access.hue)}
                strokeWidth={1.25}
              />
            ))}
            {[
              ...records.map((bar) => ({ bar, y: middle(0) })),
              ...beliefs.map((bar) => ({ bar, y: laneOf(bar.who) })),
            ].map(({ bar: { from, to, hue }, y }) => (
              <rect
                key={`${y} ${from}`}
                x={percent(from)}
                width={percent(to - from)}
                y={y - barHeight / 2}
                height={barHeight}
                fill={soft(hue)}
                stroke={ink(hue)}
                strokeWidth={1.5}
              />
            ))}
            {records.map(({ from, who, hue, token }) => (
              <Label key={from} x={percent(from)} y={middle(0)} fill={ink(hue)}>
                {token === null ? who : `${who} · ${token}`}
              </Label>
            ))}
            {pauses.map(({ who, from, to }) => (
              <g key={from}>
                <rect
                  x={percent(from)}
                  width={percent(to - from)}
                  y={laneOf(who) - laneHeight / 2 + 6}
                  height={laneHeight - 12}
                  fill="url(#home-pause)"
                  stroke="var(--muted)"
                />
                <Label x={percent(from)} y={laneOf(who)} fill="var(--ink)">
                  paused
                </Label>
              </g>
            ))}
            {accesses.map((access) => (
              <Mark
                key={access.at}
                x={percent(access.at)}
                y={seat}
                hue={access.hue}
                what={access.what}
                isSecond={sold.indexOf(access) > 0}
              />
            ))}
          </svg>
          <div
            className="absolute inset-0 border-l border-ink bg-paper transition-transform duration-700 ease-linear"
            style={{ transform: `translateX(${percent(at)})` }}
          >
            {lines.map((y) => (
              <span key={y} className="absolute inset-x-0 h-px bg-line" style={{ top: y - 0.5 }} />
            ))}
          </div>
        </div>
      </div>
    </div>
  );
}

function Label({ x, y, fill, children }: { x: string; y: number; fill: string; children: string }) {
  return (
    <text
      x={x}
      y={y + 4.5}
      dx={7}
      fontSize={13}
      fontWeight={600}
      fill={fill}
      stroke="var(--paper)"
      strokeWidth={4}
      strokeLinejoin="round"
      paintOrder="stroke"
    >
      {children}
    </text>
  );
}

/** A look is a circle, a ticket a square, a second ticket red, and a refused write a bar at the edge of the lane. */
function Mark({ x, y, hue, what, isSecond }: { x: string; y: number; hue: number; what: string; isSecond: boolean }) {
  if (what === 'looks') return <circle cx={x} cy={y} r={4.5} fill="var(--paper)" stroke={ink(hue)} strokeWidth={1.5} />;
  const fill = what === 'refused' ? ink(hue) : isSecond ? 'var(--broken)' : 'var(--ink)';
  return (
    <svg x={x} y={y} overflow="visible" aria-hidden="true">
      {what === 'refused' ? (
        <rect x={-9} y={-16} width={18} height={3} fill={fill} />
      ) : (
        <rect x={-7} y={-7} width={14} height={14} fill={fill} />
      )}
    </svg>
  );
}

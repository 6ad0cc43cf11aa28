// What a story draws on its lanes: bars, arrows, messages in flight and faults.
import { memo, type ReactNode, useId } from 'react';
import { ink, soft } from '#lib/story/hues.ts';
import { refusedBar } from '#lib/story/shapes.ts';
import { type Bar, barHeight, type StoryArrow, type StoryFlight, type StoryLane, type Tone } from '#lib/story/story.ts';

export const percent = (share: number): string => `${(100 * share).toFixed(1)}%`;
export const colourOf = (hue: number | null): string => (hue === null ? 'var(--ink)' : ink(hue));

type Point = { readonly x: number; readonly y: number };

function At({ x, y, children }: Point & { children: ReactNode }): ReactNode {
  return (
    <svg x={percent(x)} y={y} overflow="visible" aria-hidden="true">
      {children}
    </svg>
  );
}

/** The pattern of a frozen client. `id` must be unique on the page. */
function Hatch({ id }: { id: string }): ReactNode {
  return (
    <pattern id={id} width={6} height={6} patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
      <path d="M1 0V6" stroke="var(--muted)" strokeWidth={1.25} />
    </pattern>
  );
}

/** The band of two believers lies behind the other bars, and harm in front of them. */
const layers: { readonly [kind in Bar['kind']]?: number } = { both: -1, believed: 1, harmed: 2 };

export const LaneLines = memo(function LaneLines({
  lanes,
  from,
}: {
  lanes: readonly StoryLane[];
  from: number;
}): ReactNode {
  return lanes
    .filter(({ isBare }) => !isBare)
    .map(({ y }) => <line key={y} x1={percent(from)} x2="100%" y1={y} y2={y} stroke="var(--line)" />);
});

export function Bars({ bars }: { bars: readonly Bar[] }): ReactNode {
  const hatch = useId();
  const draw = (bar: Bar, at: number): ReactNode => <BarShape key={at} bar={bar} hatch={hatch} />;
  return (
    <>
      {bars.some(({ kind }) => kind === 'frozen') && <Hatch id={hatch} />}
      {bars.toSorted((one, two) => (layers[one.kind] ?? 0) - (layers[two.kind] ?? 0)).map(draw)}
    </>
  );
}

/** Memoized, since a clock only uncovers it. */
const BarShape = memo(function BarShape({ bar, hatch }: { bar: Bar; hatch: string }): ReactNode {
  const { kind, from, to, y, hue, left } = bar;
  const levels =
    bar.levels ??
    (left === null
      ? null
      : ([
          [0, 1],
          [1, left],
        ] as const));
  const height = kind === 'believed' ? 7 : bar.height;
  const box = { x: percent(from), width: percent(to - from), y: y - height / 2, height };
  const colour = colourOf(hue);
  if (kind === 'believed') return <rect {...box} fill={colour} opacity={0.55} />;
  if (kind === 'both') return <rect {...box} data-overlap="" fill="var(--broken-soft)" />;
  if (kind === 'harmed') return <rect {...box} data-store="harmed" fill="var(--broken)" stroke="var(--broken)" />;
  if (kind === 'state')
    return <rect {...box} fill={hue === null ? 'var(--raised)' : soft(hue)} stroke="var(--muted)" />;
  if (kind === 'held' || kind === 'rest' || kind === 'level') {
    const outline = levels?.map(([along, level]) => `L${along.toFixed(3)} ${(1 - level).toFixed(2)}`).join('');
    return (
      <>
        {kind !== 'level' && (
          <rect {...box} fill={kind === 'held' ? soft(hue ?? 0) : 'none'} stroke={colour} strokeWidth={1.5} />
        )}
        {outline && (
          <svg {...box} viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
            <path
              d={`M0 1${outline}V1Z`}
              fill={colour}
              fillOpacity={kind === 'held' ? 0.18 : kind === 'rest' ? 0.45 : 0.7}
              stroke={bar.levels && colour}
              strokeOpacity={0.3}
              vectorEffect="non-scaling-stroke"
            />
          </svg>
        )}
      </>
    );
  }
  const fills = { frozen: `url(#${hatch})`, down: 'var(--line)', 'cut off': 'none', busy: 'none', waiting: 'none' };
  const isDashed = kind === 'waiting' || kind === 'cut off';
  return (
    <>
      <rect {...box} fill="var(--paper)" />
      <rect {...box} fill={fills[kind]} stroke="var(--muted)" strokeDasharray={isDashed ? '3 3' : undefined} />
    </>
  );
});

function Trail({ from, to, hue, dashes }: StoryFlight & { dashes: string | undefined }): ReactNode {
  const ends = { x1: percent(from.x), y1: from.y, x2: percent(to.x), y2: to.y };
  return (
    <>
      <line {...ends} stroke={colourOf(hue)} strokeWidth={1.5} strokeDasharray={dashes} />
      <circle cx={ends.x1} cy={from.y} r={3.5} fill={colourOf(hue)} />
    </>
  );
}

/** A read is dotted and ends in a ring. A write ends in a point, and a refused one stops at a bar. */
export const ArrowShape = memo(function ArrowShape({
  arrow: { from, to, hue, kind },
}: {
  arrow: StoryArrow;
}): ReactNode {
  const colour = colourOf(hue);
  const down = Math.sign(to.y - from.y);
  const tip = { x: to.x, y: to.y - down * (barHeight / 2 + { read: 4, write: 2, refused: 6 }[kind]) };
  const ends = {
    read: <circle r={4} fill="var(--paper)" stroke={colour} strokeWidth={1.5} />,
    write: <path d={`M0 ${down * 2}l5 ${-10 * down}h-10Z`} fill={colour} />,
    refused: <path data-refused="" d={refusedBar} stroke={colour} strokeWidth={3} />,
  };
  return (
    <>
      <Trail from={from} to={tip} hue={hue} dashes={kind === 'read' ? '2 4' : undefined} />
      <At {...tip}>{ends[kind]}</At>
    </>
  );
});

function Envelope({ colour }: { colour: string }): ReactNode {
  return <path d="M-6 -4.5H6V4.5H-6ZM-6 -4.5L0 1L6 -4.5" fill="var(--paper)" stroke={colour} strokeWidth={1.25} />;
}

export function FlightShape({ flight }: { flight: StoryFlight }): ReactNode {
  return (
    <g data-in-flight="">
      <g opacity={0.6}>
        <Trail {...flight} dashes="5 3" />
      </g>
      <At {...flight.to}>
        <Envelope colour={colourOf(flight.hue)} />
      </At>
    </g>
  );
}

export function FaultShape(at: Point): ReactNode {
  return (
    <At {...at}>
      <path
        d="M3 -11L-6 2H-1L-3 11L6 -2H1Z"
        fill="var(--ink)"
        stroke="var(--paper)"
        paintOrder="stroke"
        strokeWidth={3}
      />
    </At>
  );
}

export const toneColour = (tone: Tone): string => (typeof tone === 'string' ? `var(--${tone})` : colourOf(tone));

// A small picture of a run, drawn on the server: a row for each client with its leases, pauses and writes, and a line
// where something breaks. For a crowd, a square for each client, filled if it got the ticket. The text beside it says
// the same.
import { firstTrace } from '#lib/demo/trace-of.ts';
import { compile, type Scenario } from '#lib/lock/index.ts';
import { makeMemo } from '#lib/memo.ts';
import { maxLaneClients } from '#lib/timeline/crowd.ts';
import { ink, soft } from '#lib/timeline/hues.ts';
import { type Strip, stripOf } from '#lib/timeline/run-strip.ts';

const wide = 112;
const high = 40;
/** Room for a mark at either end. */
const edge = 4;

const drawn = makeMemo<Strip>(1000);

export function Thumbnail({ scenario }: { scenario: Scenario }) {
  const { rows, breaks } = stripFor(scenario);
  if (rows.length > maxLaneClients) return <CrowdThumbnail rows={rows} />;
  const x = (share: number) => round(edge + share * (wide - 2 * edge));
  const row = high / rows.length;
  const bar = Math.min(8, row * 0.7);
  const dot = Math.min(2.5, row * 0.9);
  const [first] = breaks;
  return (
    <svg width={wide} height={high} viewBox={`0 0 ${wide} ${high}`} aria-hidden="true" className="block shrink-0">
      {rows.map(({ client, hue, spans, marks }, at) => {
        const y = round(row * (at + 0.5));
        return (
          <g key={client}>
            <path d={`M0 ${y}H${wide}`} stroke="var(--line)" />
            {spans.map(({ kind, from, to }, index) =>
              kind === 'down' ? (
                <path key={index} d={`M${x(from)} ${y}H${x(to)}`} stroke="var(--paper)" strokeWidth={2} />
              ) : (
                <rect
                  key={index}
                  x={x(from)}
                  y={y - bar / 2}
                  width={round(Math.max(1, x(to) - x(from)))}
                  height={bar}
                  fill={kind === 'paused' ? 'url(#thumbnail-pause)' : soft(hue)}
                  stroke={kind === 'paused' ? 'none' : ink(hue)}
                  strokeWidth={0.75}
                />
              ),
            )}
            {marks.map(({ kind, at: when }, index) => (
              <circle
                key={index}
                cx={x(when)}
                cy={y}
                r={dot}
                fill={kind === 'wrote' ? ink(hue) : 'var(--paper)'}
                stroke={ink(hue)}
              />
            ))}
          </g>
        );
      })}
      {first !== undefined && <path d={`M${x(first)} 0V${high}`} stroke="var(--broken)" strokeWidth={1.5} />}
    </svg>
  );
}

const columns = 12;
const step = 9;

function CrowdThumbnail({ rows }: Pick<Strip, 'rows'>) {
  const served = rows.filter(({ marks }) => marks.some(({ kind }) => kind === 'wrote'));
  return (
    <svg width={wide} height={high} viewBox={`0 0 ${wide} ${high}`} aria-hidden="true" className="block shrink-0">
      {rows.map((row, at) => {
        const place = served.indexOf(row);
        const full = place === 0 ? ink(0) : 'var(--broken)';
        return (
          <rect
            key={row.client}
            x={(at % columns) * step + 3}
            y={Math.floor(at / columns) * step + 3}
            width={step - 3}
            height={step - 3}
            fill={place === -1 ? 'none' : full}
            stroke={place === -1 ? 'var(--muted)' : full}
            strokeWidth={0.75}
          />
        );
      })}
    </svg>
  );
}

/** The pattern for a paused process. A page with thumbnails has it once. */
export function ThumbnailHatch() {
  return (
    <svg width="0" height="0" aria-hidden="true" className="absolute">
      <defs>
        <pattern id="thumbnail-pause" width="4" height="4" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
          <path d="M1 0V4" stroke="var(--muted)" strokeWidth="1" />
        </pattern>
      </defs>
    </svg>
  );
}

/** Runs the demo, once for each process. */
export function stripFor(scenario: Scenario): Strip {
  return drawn(scenario.id, () => {
    const system = compile(scenario);
    const trace = firstTrace(system);
    return stripOf(system, trace, trace.steps.at(-1)?.at.$at ?? 1);
  });
}

function round(n: number): number {
  return Math.round(n * 10) / 10;
}

// Draws a run with many clients: a large sentence that counts the sold tickets, and a row for each request. In a race,
// all reads come before all writes, which gives two diagonals of marks. With a lock, one row is long and the others are
// short.
import { memo, type ReactNode } from 'react';
import { type CrowdPicture, type CrowdRow, soldAt } from '#lib/story/crowd.ts';

const gap = 14;
const rowHeight = 4;

type Props = { picture: CrowdPicture; cursor: number; label: string };

export function Crowd({ picture, cursor, label }: Props): ReactNode {
  const sold = soldAt(picture, cursor);
  const requests = picture.groups.reduce((sum, { rows }) => sum + rows.length, 0);
  const second = picture.writes[1];
  const height = picture.groups.reduce((sum, { rows }) => sum + gap + rows.length * rowHeight, 0);
  return (
    <div>
      <Tally
        before={`${requests} requests, ${picture.groups.length} servers,${picture.locks > 0 ? ' one lock,' : ''}`}
        tickets={sold}
        isOver={cursor === picture.steps}
      />
      <div className="mt-4 flex border-y border-line py-2">
        <Names picture={picture} height={height} />
        <svg role="img" aria-label={label} height={height} className="block min-w-0 flex-1 font-sans">
          {second !== undefined && second <= cursor && (
            <svg x={place(picture, second)} y={0} width="100%" height={height} overflow="hidden" aria-hidden="true">
              <rect x={0} y={0} width="100%" height={height} fill="var(--broken-soft)" />
              <line x1={1} x2={1} y1={0} y2={height} stroke="var(--broken)" strokeWidth={2} />
            </svg>
          )}
          <Rows picture={picture} />
          {cursor < picture.steps && <Veil picture={picture} cursor={cursor} height={height} />}
        </svg>
      </div>
      <Legend lock={picture.locks > 0} more={sold > 1} />
    </div>
  );
}

export function Tally({ before, tickets, isOver }: { before: string; tickets: number; isOver: boolean }): ReactNode {
  return (
    <p className="font-serif text-xl leading-tight sm:text-[2.125rem]">
      {before}{' '}
      <span className={`font-[680] whitespace-nowrap ${tickets > 1 ? 'text-broken' : isOver ? 'text-held' : ''}`}>
        <span className="tabular-nums">{tickets}</span> {tickets === 1 ? 'ticket' : 'tickets'} sold
      </span>
    </p>
  );
}

/** The position of a step as a share of the width, with a margin on both sides. */
function place(picture: CrowdPicture, step: number): string {
  return `${(1.5 + (97 * step) / Math.max(1, picture.steps)).toFixed(2)}%`;
}

type Size = { picture: CrowdPicture; height: number };

/** The middle of each request's row. */
function linesOf({ groups }: CrowdPicture): readonly number[] {
  let top = 0;
  return groups.flatMap(({ rows }) => {
    const from = top + gap / 2;
    top += gap + rows.length * rowHeight;
    return rows.map((_, at) => from + (at + 0.5) * rowHeight);
  });
}

const Rows = memo(function Rows({ picture }: { picture: CrowdPicture }) {
  const lines = linesOf(picture);
  return (
    <>
      {picture.groups
        .flatMap(({ rows }) => rows)
        .map((row, at) => (
          <Row key={row.id} row={row} y={lines[at] as number} picture={picture} />
        ))}
    </>
  );
});

function Row({ row, y, picture }: { row: CrowdRow; y: number; picture: CrowdPicture }) {
  const at = (step: number) => place(picture, step);
  const { read, write, holds, ended } = row;
  return (
    <g>
      <line x1={at(0)} x2={at(ended ?? picture.steps)} y1={y} y2={y} stroke="var(--line)" strokeWidth={1} />
      {holds && (
        <line
          x1={at(holds.from)}
          x2={at(holds.until ?? picture.steps)}
          y1={y}
          y2={y}
          stroke="var(--client-a)"
          strokeWidth={4}
        />
      )}
      {read !== null && (
        <>
          {write !== null && <line x1={at(read)} x2={at(write)} y1={y} y2={y} stroke="var(--muted)" strokeWidth={1} />}
          <circle cx={at(read)} cy={y} r={2.5} fill="var(--paper)" stroke="var(--ink)" strokeWidth={1.2} />
        </>
      )}
      {write !== null && (
        <svg x={at(write)} y={y - 3} width={6} height={6} overflow="visible" aria-hidden="true">
          <rect x={-3} y={0} width={6} height={6} fill={row.first ? 'var(--ink)' : 'var(--broken)'} />
        </svg>
      )}
      {row.turnedAway && ended !== null && (
        <line x1={at(ended)} x2={at(ended)} y1={y - 2.5} y2={y + 2.5} stroke="var(--muted)" strokeWidth={1.5} />
      )}
    </g>
  );
}

/** The names have their own column, so that the line of the current moment does not cross them. */
function Names({ picture, height }: Size) {
  let top = 0;
  return (
    <div aria-hidden="true" className="relative w-15 shrink-0 sm:w-20" style={{ height }}>
      {picture.groups.map(({ name, rows }) => {
        const y = top + (gap + rows.length * rowHeight) / 2;
        top += gap + rows.length * rowHeight;
        return (
          <span
            key={name}
            className="absolute left-0 -translate-y-1/2 text-sm font-medium whitespace-nowrap text-muted"
            style={{ top: y }}
          >
            {name}
          </span>
        );
      })}
    </div>
  );
}

function Veil({ picture, cursor, height }: Size & { cursor: number }) {
  const x = place(picture, cursor);
  return (
    <svg x={x} y={0} width="100%" height={height} overflow="hidden" aria-hidden="true">
      <rect x={3} y={0} width="100%" height={height} fill="var(--paper)" />
      {linesOf(picture).map((y) => (
        <line key={y} x1={3} x2="100%" y1={y} y2={y} stroke="var(--line)" strokeWidth={1} />
      ))}
      <line x1={3} x2={3} y1={0} y2={height} stroke="var(--ink)" strokeWidth={1} />
    </svg>
  );
}

/** `more`: also explain the mark for a seat that was sold again. */
function Legend({ lock, more }: { lock: boolean; more: boolean }) {
  return (
    <p aria-hidden="true" className="mt-2 flex flex-wrap gap-x-5 gap-y-1 text-sm text-muted">
      <Key>
        <circle cx={6} cy={6} r={3} fill="var(--paper)" stroke="var(--ink)" strokeWidth={1.4} />
        <span>reads “available”</span>
      </Key>
      <Key>
        <rect x={3} y={3} width={6.5} height={6.5} fill="var(--ink)" />
        <span>ticket</span>
      </Key>
      {lock ? (
        <>
          <Key>
            <line x1={0} x2={12} y1={6} y2={6} stroke="var(--client-a)" strokeWidth={4} />
            <span>holds the lock</span>
          </Key>
          <Key>
            <line x1={6} x2={6} y1={2} y2={10} stroke="var(--muted)" strokeWidth={2} />
            <span>turned away</span>
          </Key>
        </>
      ) : (
        <span className={more ? '' : 'invisible'}>
          <Key>
            <rect x={3} y={3} width={6.5} height={6.5} fill="var(--broken)" />
            <span>one more ticket for the same seat</span>
          </Key>
        </span>
      )}
    </p>
  );
}

function Key({ children: [mark, words] }: { children: [ReactNode, ReactNode] }) {
  return (
    <span className="inline-flex items-center gap-1.5">
      <svg width="12" height="12" aria-hidden="true">
        {mark}
      </svg>
      {words}
    </span>
  );
}

'use client';
// The matrix of one property as a table of ticks and crosses. Without JavaScript the whole table is shown in its
// default order. With it, the reader chooses fencing and order, and the address changes with them.
import Link from 'next/link';
import { useCallback, useEffect, useId, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { addressOf, type CellMark, type MatrixLine, questions } from '#lib/demo/matrix-cell.ts';
import {
  type Fencing,
  linesOf,
  type MatrixView,
  type Order,
  onlyWhy,
  ordersOf,
  searchOf,
  sharedWhy,
  sorted,
  usualView,
  viewFrom,
} from '#lib/demo/matrix-view.ts';

type MatrixProps = {
  readonly property: string;
  readonly rows: readonly MatrixLine[];
  readonly troubles: readonly string[];
};

/** A phone shows this many locks, until the reader asks for all or follows a link to one. */
const maxFirstLocks = 12;
const foldedAway = 'max-sm:[@media(scripting:enabled)]:group-not-has-[:target]/matrix:hidden';

export function MatrixTable({ property, rows, troubles }: MatrixProps) {
  const [view, look] = useView(troubles.length);
  const [showsAll, setShowsAll] = useState(false);
  const { name = property, failure, takeaway } = questions.find(({ id }) => id === property) ?? {};
  const shown = sorted(rows, view);
  const asked = shown.filter((row) => onlyWhy(row) === null);
  const idle = shown.filter((row) => onlyWhy(row) !== null);
  return (
    <>
      <Properties property={property} search={searchOf(view)} />
      <p className="mb-3 max-w-[42rem] font-serif text-xl leading-snug text-pretty">{takeaway}</p>
      <p className="mb-5 text-sm text-muted">
        <Sign kind="holds" /> holds. <Sign kind="broken" /> broken: {failure}.{' '}
        {rows.some(({ off }) => off.some(({ kind }) => kind === 'stuck')) && (
          <>
            <Sign kind="stuck" />
            <span className="sr-only">Stuck</span>: holds, but a client can be left waiting.{' '}
          </>
        )}
        A dash: does not apply. Select a mark to see its experiment. <a href="#guide">How to read the table</a>.
      </p>
      <Choosers view={view} look={look} troubles={troubles} />
      <details className="mb-6 border-y border-line sm:hidden">
        <summary className="flex min-h-11 items-center font-medium text-accent">Go to a lock</summary>
        <nav aria-label="Locks" className="pb-3">
          <ul>
            {shown.map(({ lock, title }) => (
              <li key={lock}>
                <a href={`#${lock}`} className="flex min-h-11 items-center">
                  {title}
                </a>
              </li>
            ))}
          </ul>
        </nav>
      </details>
      <table className="group/matrix peer mb-10 w-full table-fixed border-collapse text-sm">
        <caption className="sr-only">
          {name}: each lock against each fault, without and with fencing. Each cell links to its run.
        </caption>
        <thead className="sticky top-0 z-[4] bg-paper shadow-[inset_0_-1px_0_var(--ink)] in-data-tonight:top-[3.1875rem]">
          <tr className="border-b border-ink align-bottom">
            <Head order="name" view={view} look={look}>
              Lock
            </Head>
            <th scope="col" className="w-15 py-2 text-left font-medium text-muted sm:w-18">
              Fencing
            </th>
            {troubles.map((trouble, index) => (
              <Head key={trouble} order={`by-${index}`} view={view} look={look}>
                {trouble}
              </Head>
            ))}
          </tr>
        </thead>
        {asked.map((row, at) => (
          <Lock
            key={row.lock}
            isFolded={!showsAll && at >= maxFirstLocks}
            row={row}
            view={view}
            troubles={troubles}
            property={name}
          />
        ))}
        {idle.length > 0 && <Idle isFolded={!showsAll} rows={idle} columns={troubles.length} />}
      </table>
      <Button
        aria-expanded={showsAll}
        onClick={() => setShowsAll(!showsAll)}
        className="-mt-6 mb-10 w-full peer-has-[:target]:hidden sm:hidden [@media(scripting:none)]:hidden"
      >
        {showsAll ? 'Show fewer locks' : `Show all ${rows.length} locks`}
      </Button>
    </>
  );
}

/** The page is built in advance, so only the browser can read the address. */
function useView(troubles: number) {
  const [view, setView] = useState<MatrixView>(usualView);
  useEffect(() => setView(viewFrom(location.search, troubles)), [troubles]);
  const look = useCallback((next: MatrixView) => {
    setView(next);
    history.replaceState(history.state, '', `${location.pathname}${searchOf(next)}${location.hash}`);
  }, []);
  return [view, look] as const;
}

function Properties({ property, search }: { property: string; search: string }) {
  return (
    <nav
      aria-label="Guarantee to check"
      className="mb-5 flex gap-x-4 border-b border-line text-[0.9375rem] sm:gap-x-6 sm:text-base"
    >
      {questions.map(({ id, name }) => (
        <Link
          key={id}
          href={`${addressOf(id)}${search}`}
          prefetch={false}
          scroll={false}
          aria-current={id === property ? 'page' : undefined}
          className="-mb-px border-b-2 border-transparent py-2 leading-snug text-balance text-muted no-underline hover:text-ink max-sm:flex-1 aria-[current]:border-ink aria-[current]:font-medium aria-[current]:text-ink"
        >
          {name}
        </Link>
      ))}
    </nav>
  );
}

type Looking = { readonly view: MatrixView; readonly look: (view: MatrixView) => void };

const fencings: readonly { readonly value: Fencing; readonly text: string }[] = [
  { value: 'both', text: 'without and with' },
  { value: 'off', text: 'without' },
  { value: 'on', text: 'with' },
];

function Choosers({ view, look, troubles }: Looking & { troubles: readonly string[] }) {
  const fencing = useId();
  const order = useId();
  const field = 'min-h-11 rounded-[3px] border border-muted px-2';
  return (
    <div className="mb-5 flex flex-wrap gap-x-6 gap-y-3 text-sm [@media(scripting:none)]:hidden">
      <p className="flex items-center gap-2">
        <label htmlFor={fencing}>Fencing</label>
        <select
          id={fencing}
          value={view.fencing}
          onChange={({ target }) => look({ ...view, fencing: target.value as Fencing })}
          className={field}
        >
          {fencings.map(({ value, text }) => (
            <option key={value} value={value}>
              {text}
            </option>
          ))}
        </select>
      </p>
      <p className="flex items-center gap-2">
        <label htmlFor={order}>Order</label>
        <select
          id={order}
          value={view.order}
          onChange={({ target }) => look({ ...view, order: target.value as Order })}
          className={field}
        >
          {ordersOf(troubles.length).map((value) => (
            <option key={value} value={value}>
              {orderWords(value, troubles)}
            </option>
          ))}
        </select>
      </p>
    </div>
  );
}

function orderWords(order: Order, troubles: readonly string[]): string {
  switch (order) {
    case 'listed':
      return 'default order';
    case 'name':
      return 'by name';
    case 'safest':
      return 'fewest broken first';
    case 'weakest':
      return 'most broken first';
    default:
      return `broken first: ${troubles[Number(order.slice(3))]}`;
  }
}

/** Eight columns fit a phone only with their names on end. */
const upright = 'max-lg:rotate-180 max-lg:whitespace-nowrap max-lg:[writing-mode:vertical-rl]';

/** A column head sorts by its column. A second press restores the default order. */
function Head({ order, view, look, children }: Looking & { order: Order; children: string }) {
  const on = view.order === order;
  const sort = order === 'name' ? 'ascending' : 'descending';
  return (
    <th
      scope="col"
      aria-sort={on ? sort : undefined}
      className={`py-2 font-medium ${order === 'name' ? 'w-60 text-left max-sm:hidden' : ''}`}
    >
      <button
        type="button"
        onClick={() => look({ ...view, order: on ? 'listed' : order })}
        className={`min-w-6 align-bottom hover:underline ${order === 'name' ? 'text-left' : upright}`}
      >
        {children}
        {on && <span aria-hidden="true">{order === 'name' ? ' ↓' : ' ✗↓'}</span>}
      </button>
    </th>
  );
}

function Lock({
  row,
  view,
  troubles,
  property,
  isFolded,
}: {
  isFolded: boolean;
  row: MatrixLine;
  view: MatrixView;
  troubles: readonly string[];
  property: string;
}) {
  const lines = linesOf(row, view.fencing);
  const fencing = view.fencing === 'both' ? (['off', 'on'] as const) : [view.fencing];
  return (
    <tbody
      id={row.lock}
      className={`border-b border-line target:bg-accent-soft ${belowHead} ${isFolded ? foldedAway : ''}`}
    >
      <tr className="sm:hidden">
        <th scope="rowgroup" colSpan={troubles.length + 1} className={`pt-3 text-left ${lockName}`}>
          {row.title}
        </th>
      </tr>
      {lines.map((marks, line) => {
        const fenced = fencing[line] === 'on' ? 'with' : 'without';
        const why = sharedWhy(marks);
        return (
          <tr key={fenced}>
            {line === 0 && (
              <th scope="rowgroup" rowSpan={lines.length} className={`py-2 pr-4 text-left max-sm:hidden ${lockName}`}>
                {row.title}
              </th>
            )}
            <th scope="row" className="text-left font-normal text-muted">
              {fenced}
              <span className="sr-only"> fencing</span>
            </th>
            {why ? (
              <Reason why={why} columns={marks.length} />
            ) : (
              marks.map((mark, column) => (
                <Cell
                  key={column}
                  mark={mark}
                  label={`${row.title}, ${troubles[column]}, ${fenced} fencing, ${property}`}
                />
              ))
            )}
          </tr>
        );
      })}
    </tbody>
  );
}

const lockName = 'font-serif text-base leading-snug font-[580]';
/** A link to a lock must not land under the head of the table, which stays on the screen. */
const belowHead = 'scroll-mt-36 lg:scroll-mt-16';

function Reason({ why, columns }: { why: string; columns: number }) {
  return (
    <td colSpan={columns} className="py-2 pl-2.5 text-xs text-muted lg:pl-9">
      {why}
    </td>
  );
}

/** One row for all locks for which the question makes no sense. */
function Idle({ rows, columns, isFolded }: { rows: readonly MatrixLine[]; columns: number; isFolded: boolean }) {
  const reasons = [...new Set(rows.map(onlyWhy))];
  return (
    <tbody className={`border-b border-line ${isFolded ? foldedAway : ''}`}>
      {reasons.map((why) => (
        <tr key={why}>
          <td colSpan={columns + 1} className="py-3">
            {rows
              .filter((row) => onlyWhy(row) === why)
              .map(({ lock, title }) => (
                <span key={lock} id={lock} className={`block ${lockName} ${belowHead}`}>
                  {title}
                </span>
              ))}
            <span className="mt-1 block text-xs text-muted">{why}</span>
          </td>
          <td className="max-sm:hidden" />
        </tr>
      ))}
    </tbody>
  );
}

function Cell({ mark, label }: { mark: CellMark; label: string }) {
  if (mark.kind === 'senseless') {
    return (
      <td title={mark.why} className="text-center text-muted">
        <span aria-hidden="true">–</span>
        <span className="sr-only">{mark.why}</span>
      </td>
    );
  }
  return (
    <td className="p-0">
      <a
        href={mark.href}
        aria-label={`${mark.kind}: ${label}`}
        className={`flex min-h-11 items-center justify-center border border-transparent bg-clip-padding text-lg no-underline hover:border-ink sm:min-h-9 ${mark.kind === 'broken' || mark.kind === 'stuck' ? 'bg-broken-soft' : ''}`}
      >
        <Sign kind={mark.kind} />
      </a>
    </td>
  );
}

const signs = {
  holds: { sign: '✓', look: 'text-held' },
  broken: { sign: '✗', look: 'text-broken' },
  stuck: { sign: 'stuck', look: 'text-xs tracking-tight text-broken' },
  unknown: { sign: '?', look: 'text-muted' },
};

function Sign({ kind }: { kind: keyof typeof signs }) {
  return (
    <span aria-hidden="true" className={`font-[600] ${signs[kind].look}`}>
      {signs[kind].sign}
    </span>
  );
}

// Two sessions on one database: what they have sent, the rows, and a button for the next statement of each.
// It fills the height of its parent, so that the buttons stay in place and the rows stay right above them.
import { type ReactNode, useEffect, useRef } from 'react';
import { type SqlExercise, type SqlSession, sqlSessions } from '#lib/code/sql/exercise.ts';
import type { SqlRun } from '#lib/code/sql/orders.ts';
import type { SqlEvent } from '#lib/code/sql/record.ts';
import { OutcomeChoice } from './outcome-choice.tsx';
import { RowTable } from './row-table.tsx';
import { SessionSign } from './session-sign.tsx';
import { StatementLog, sqlClass } from './statement-log.tsx';
import type { LiveOrder } from './use-order.ts';

export const lastEventOf = ({ steps }: SqlRun, session: SqlSession): SqlEvent | undefined =>
  steps.flatMap(({ sent, woken }) => (woken ? [sent, woken] : [sent])).findLast((one) => one.session === session);

const hatched = 'bg-[repeating-linear-gradient(135deg,transparent_0_6px,var(--line)_6px_7px)]';

function SessionButton({
  order: { run, send, movable },
  session,
}: {
  order: LiveOrder;
  session: SqlSession;
}): ReactNode {
  const next = run.next.find((one) => one.session === session);
  const last = lastEventOf(run, session);
  const isWaiting = last?.kind === 'waits';
  const ending = last?.answer === 'error' ? 'has failed' : `returned “${last?.answer}”`;
  const canSend = movable.includes(session);
  const look = canSend
    ? 'border-accent bg-accent-soft hover:border-ink active:bg-raised'
    : 'cursor-default! border-line';
  return (
    <button
      type="button"
      data-session={session}
      // It stays a button, so that it keeps the focus.
      aria-disabled={!canSend}
      onClick={() => send(session)}
      className={`flex min-w-0 touch-manipulation flex-col overflow-hidden rounded-[3px] border px-2 py-1 text-left ${look} ${isWaiting ? hatched : ''}`}
    >
      <span className="flex items-center gap-1.5 text-sm font-medium">
        <SessionSign session={session} /> {canSend ? 'sends' : next ? 'sends later' : isWaiting ? last.result : ending}
      </span>{' '}
      {next && (
        <code translate="no" className={`line-clamp-3 ${sqlClass}`}>
          {next.sql}
        </code>
      )}
    </button>
  );
}

/** `note` follows the verdict. */
type Props = { readonly order: LiveOrder; readonly calls: SqlExercise['calls']; readonly note?: string };

export function OrderBoard({ order, calls, note }: Props): ReactNode {
  const { steps, tables, verdict } = order.run;
  const foot = useRef<HTMLDivElement>(null);
  const phase = verdict ? 'verdict' : order.question ? 'question' : 'buttons';
  const lastPhase = useRef(phase);
  // These three replace each other, so the focus must not be left on what has gone.
  useEffect(() => {
    if (lastPhase.current !== phase && (phase !== 'buttons' || document.activeElement === document.body))
      foot.current
        ?.querySelector<HTMLElement>('[data-order], input, [aria-disabled=false]')
        ?.focus({ preventScroll: true });
    lastPhase.current = phase;
  }, [phase]);
  return (
    <div className="flex min-w-0 grow flex-col font-sans">
      <StatementLog order={order}>
        {sqlSessions.map((session) => (
          <p key={session} className="mt-1.5 flex items-center gap-1.5 text-[0.8125rem]/[1.125rem] text-muted">
            <SessionSign session={session} /> runs{' '}
            <code translate="no" className={sqlClass}>
              {calls[session]}
            </code>
          </p>
        ))}
        {steps.length === 0 && (
          <p className="mt-1.5 text-[0.8125rem]/[1.125rem] text-muted">Press A or B to send its next statement.</p>
        )}
      </StatementLog>
      <div className="grid gap-1 border-t border-ink">
        {tables.map((table, at) => (
          <RowTable key={table.name} table={table} before={order.before[at]} />
        ))}
      </div>
      <div ref={foot} className="mt-2 grid min-h-23 grid-cols-2 gap-2 sm:min-h-24">
        {verdict ? (
          <p
            tabIndex={-1}
            data-order={verdict.holds ? 'holds' : 'breaks'}
            className={`col-span-2 self-start border-l-[3px] pl-3 text-[0.9375rem]/snug outline-none ${verdict.holds ? 'border-line' : 'border-broken'}`}
          >
            <b className={`font-semibold ${verdict.holds ? '' : 'text-broken'}`}>
              {verdict.holds ? 'Nothing broke in this order.' : 'This order breaks it.'}
            </b>{' '}
            {verdict.sentence} {verdict.holds && order.show && 'Another order breaks it. Try again, or see it.'}
            {note && <b className="block font-semibold text-wrong">{note}</b>}
          </p>
        ) : order.question ? (
          <OutcomeChoice order={order} />
        ) : (
          sqlSessions.map((session) => <SessionButton key={session} order={order} session={session} />)
        )}
      </div>
    </div>
  );
}

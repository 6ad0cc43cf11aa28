// The statements that the two sessions have sent, each with its result. The newest stays in view.
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { ink } from '#components/story/shapes.tsx';
import type { SqlStep } from '#lib/code/sql/orders.ts';
import type { SqlEvent } from '#lib/code/sql/record.ts';
import { ScrollBox } from '../listing/scroll-box.tsx';
import { hueOf, SessionSign } from './session-sign.tsx';

export const sqlClass = 'font-mono text-xs/[1.125rem] tracking-[-0.03em] wrap-anywhere sm:text-[0.8125rem]/5';

/** A statement that has waited is not repeated when it ends. */
function Entry({ event, isWoken = false }: { event: SqlEvent; isWoken?: boolean }): ReactNode {
  const { session, sql, kind, result, answer } = event;
  return (
    <p
      data-statement={kind}
      className={`mt-1.5 flex items-start gap-2 border-l-2 pl-2 text-[0.8125rem]/[1.125rem] sm:text-sm/5 ${session === 'A' ? 'mr-[8%] sm:mr-[22%]' : 'ml-[8%] sm:ml-[22%]'}`}
      style={{ borderColor: ink(hueOf(session)) }}
    >
      <SessionSign session={session} />{' '}
      <span className="min-w-0">
        {isWoken ? <span className="text-muted">stops waiting</span> : <code className={sqlClass}>{sql}</code>}{' '}
        <b className="inline-block font-semibold">
          <span aria-hidden="true">→ </span>
          {kind === 'fails' && 'ERROR: '}
          {result}
          {answer !== null && answer !== 'error' && (
            <span className="font-normal text-muted">, returns “{answer}”</span>
          )}
        </b>
      </span>
    </p>
  );
}

/** The children stand before the first statement. */
export function StatementLog({ steps, children }: { steps: readonly SqlStep[]; children: ReactNode }): ReactNode {
  const box = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (box.current) box.current.scrollTop = steps.length > 0 ? box.current.scrollHeight : 0;
  }, [steps.length]);
  return (
    <ScrollBox ref={box} role="log" aria-label="Statements" className="h-0 min-h-20 grow border-t border-ink pb-1.5">
      {children}
      {steps.map(({ sent, woken }, at) => (
        <div key={`${at} ${sent.session}`}>
          <Entry event={sent} />
          {woken && <Entry event={woken} isWoken />}
        </div>
      ))}
    </ScrollBox>
  );
}

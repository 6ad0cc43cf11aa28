// The statements that the two sessions have sent, with results and predictions. The newest stays in view.
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { ink } from '#components/story/shapes.tsx';
import { Verdict } from '#components/ui/verdict.tsx';
import type { SqlPrediction } from '#lib/code/sql/attempt.ts';
import type { SqlQuestion } from '#lib/code/sql/predictions.ts';
import type { SqlEvent } from '#lib/code/sql/record.ts';
import { ScrollBox } from '../listing/scroll-box.tsx';
import { hueOf, SessionSign } from './session-sign.tsx';
import type { LiveOrder } from './use-order.ts';

export const sqlClass = 'font-mono text-xs/[1.125rem] tracking-[-0.03em] wrap-anywhere sm:text-[0.8125rem]/5';

type EntryProps = {
  readonly event: SqlEvent;
  /** A statement that has waited is not repeated when it ends. */
  readonly isWoken?: boolean;
  /** Takes the place of the result. */
  readonly ask?: string;
  readonly prediction?: SqlPrediction | null;
};

function Entry({ event, isWoken = false, ask, prediction }: EntryProps): ReactNode {
  const { session, sql, kind, result, answer } = event;
  return (
    <p
      data-statement={ask ? 'asked' : kind}
      className={`mt-1.5 flex items-start gap-2 border-l-2 pl-2 text-[0.8125rem]/[1.125rem] sm:text-sm/5 ${session === 'A' ? 'mr-[8%] sm:mr-[22%]' : 'ml-[8%] sm:ml-[22%]'}`}
      style={{ borderColor: ink(hueOf(session)) }}
    >
      <SessionSign session={session} />{' '}
      <span className="min-w-0">
        {isWoken ? (
          <span className="text-muted">stops waiting</span>
        ) : (
          <code translate="no" className={sqlClass}>
            {sql}
          </code>
        )}{' '}
        {ask ? (
          <b className="block text-sm font-semibold">{ask}</b>
        ) : (
          <b className="inline-block font-semibold">
            <span aria-hidden="true">→ </span>
            {kind === 'fails' && 'ERROR: '}
            {result}
            {answer !== null && answer !== 'error' && (
              <span className="font-normal text-muted">, returns “{answer}”</span>
            )}
          </b>
        )}{' '}
        {prediction?.about === (isWoken ? 'woken' : 'sent') && (
          <Verdict right={prediction.isRight} data-prediction="" className="block">
            {prediction.isRight ? 'Right prediction.' : `Wrong. You predicted “${prediction.words}”.`}
          </Verdict>
        )}
      </span>
    </p>
  );
}

const askOf = ({ about, step: { sent } }: SqlQuestion): string =>
  about === 'sent' ? 'What will it do now?' : `What will it do after ${sent.session}’s ${sent.sql.split(' ')[0]}?`;

/** The children stand before the first statement. */
export function StatementLog({ order, children }: { order: LiveOrder; children: ReactNode }): ReactNode {
  const {
    run: { steps },
    predictions,
    question,
  } = order;
  const isAsking = question !== null;
  const box = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (box.current) box.current.scrollTop = steps.length > 0 || isAsking ? box.current.scrollHeight : 0;
  }, [steps.length, isAsking]);
  return (
    <ScrollBox ref={box} role="log" aria-label="Statements" className="h-0 min-h-20 grow border-t border-ink pb-1.5">
      {children}
      {steps.map(({ sent, woken }, at) => (
        <div key={`${at} ${sent.session}`}>
          <Entry event={sent} prediction={predictions[at]} />
          {woken && <Entry event={woken} isWoken prediction={predictions[at]} />}
        </div>
      ))}
      {question && <Entry event={question.step[question.about]!} ask={askOf(question)} />}
    </ScrollBox>
  );
}

'use client';
// “Predict, then run”: the demo stops before the question is decided and draws nothing beyond. After the prediction,
// the run goes on and the outcome stands beside the prediction. The prediction is saved in the background, and the run
// does not wait for it.
import Link from 'next/link';
import { type FormEvent, type ReactNode, useCallback, useEffect, useId, useMemo, useRef, useState } from 'react';
import { MissButton } from '#components/sync/miss-button.tsx';
import { useSave } from '#components/sync/use-save.ts';
import { Button } from '#components/ui/button.tsx';
import { Verdict } from '#components/ui/verdict.tsx';
import { newId } from '#lib/browser/storage/id.ts';
import { firstTrace, replayScript } from '#lib/demo/trace-of.ts';
import { assemble, rowsOf, scriptOf } from '#lib/lock/index.ts';
import { type Sureness, surenessThen, surenessWords } from '#lib/quiz/calibration.ts';
import type { Posed, Prediction } from '#lib/quiz/prediction.ts';
import { DemoFigure } from './demo.tsx';
import { AsText } from './player/as-text.tsx';
import { type DemoProps, Figure, type RunProgress } from './player/demo-view.tsx';
import { Fold } from './player/panels.tsx';
import type { DemoAction, DemoState } from './player/use-demo.ts';

export function PredictedDemo({ posed, ...demo }: DemoProps & { posed: Posed }) {
  /** `skipped`: shown without a prediction. */
  const [prediction, setPrediction] = useState<Prediction | 'skipped' | null>(null);
  // Once shown, the outcome stays, even if the reader steps back.
  const [seen, setSeen] = useState(false);
  if (prediction === null) {
    const predict = (given: string, sureness: Sureness) =>
      setPrediction({ id: newId(), demo: posed.demo, question: posed.question, given, sureness });
    return <PredictionForm {...demo} posed={posed} predict={predict} skip={() => setPrediction('skipped')} />;
  }
  if (prediction === 'skipped') return <DemoFigure {...demo} from={posed.until} />;
  return (
    <DemoFigure
      {...demo}
      from={posed.until}
      veiled={{ title: posed.title, point: posed.setup, seen }}
      lead={(at: RunProgress) => (
        <Result posed={posed} prediction={prediction} at={at} seen={seen} onSeen={() => setSeen(true)} />
      )}
    />
  );
}

type Group = 'given' | 'sureness';
const missingTexts: Record<Group, string> = {
  given: 'Choose the outcome that you expect.',
  sureness: 'Say how sure you are, even if it is a guess.',
};

function PredictionForm({
  scenario,
  backend,
  posed,
  predict,
  skip,
}: DemoProps & { posed: Posed; predict: (given: string, sureness: Sureness) => void; skip: () => void }) {
  const titleId = useId();
  const system = useMemo(() => assemble(scenario, backend), [scenario, backend]);
  const trace = useMemo(() => {
    const whole = firstTrace(system);
    return replayScript(system, scriptOf(whole).slice(0, posed.until)) ?? whole;
  }, [system, posed.until]);
  const [cursor, setCursor] = useState(trace.steps.length);
  const state: DemoState = { trace, cursor, running: false, undo: [], redo: [] };
  const rows = useMemo(() => rowsOf(trace, system), [trace, system]);
  const seek = useCallback((action: DemoAction) => action.do === 'seek' && setCursor(action.to), []);
  const [missing, setMissing] = useState<readonly Group[]>([]);
  const [fixed, setFixed] = useState<readonly Group[]>([]);
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = event.currentTarget;
    const entries = new FormData(form);
    const unanswered = (['given', 'sureness'] as const).filter((group) => !entries.has(group));
    setMissing(unanswered);
    setFixed([]);
    const [first] = unanswered;
    if (first === undefined) return predict(String(entries.get('given')), Number(entries.get('sureness')) as Sureness);
    form.querySelector<HTMLInputElement>(`[name=${first}]`)?.focus();
  };
  const answered = ({ target }: FormEvent<HTMLFormElement>) =>
    setFixed((before) => [...before, (target as HTMLInputElement).name as Group]);
  const errorOf = (group: Group) => (missing.includes(group) ? (fixed.includes(group) ? 'fixed' : 'open') : null);
  return (
    <section
      aria-labelledby={titleId}
      className="my-8 min-w-0 min-[70rem]:[.prose_&]:clear-right min-[70rem]:[.prose_&]:-mr-[15.75rem]"
    >
      <header className="mb-3">
        <p id={titleId} className="text-lg font-semibold">
          {posed.title}
        </p>
        <p className="max-w-[42rem] text-muted">{posed.setup}</p>
      </header>
      <Figure system={system} state={state} title={posed.title} />
      {posed.until > 0 && (
        <Fold title="The run so far, as text">
          <AsText title={posed.title} rows={rows} cursor={cursor} send={seek} />
        </Fold>
      )}
      <form className="mt-4 max-w-[42rem]" noValidate onSubmit={submit} onChange={answered}>
        <Choices
          name="given"
          error={errorOf('given')}
          legend={
            <span className="font-[560]">
              <span className="block text-[0.8125rem] font-normal text-muted">
                {posed.until === 0 ? 'Predict, then run' : 'This is the run so far. Predict what happens next'}
              </span>
              {posed.ask}
            </span>
          }
        >
          <ul className="mt-1 list-none! pl-0!">
            {posed.options.map(({ id, text }) => (
              <li key={id} className="mt-0! border-b border-line">
                <label className="flex min-h-11 items-baseline gap-3 py-2">
                  <input
                    type="radio"
                    name="given"
                    value={id}
                    required
                    className="size-4 shrink-0 translate-y-0.5 accent-accent"
                  />
                  <span>{text}</span>
                </label>
              </li>
            ))}
          </ul>
        </Choices>
        <Choices
          name="sureness"
          error={errorOf('sureness')}
          className="mt-3"
          legend={<span className="text-muted">How sure are you?</span>}
        >
          <div className="flex flex-wrap gap-x-6">
            {Object.entries(surenessWords).map(([value, words]) => (
              <label key={value} className="flex min-h-11 items-center gap-2.5">
                <input type="radio" name="sureness" value={value} required className="size-4 shrink-0 accent-accent" />
                {words}
              </label>
            ))}
          </div>
        </Choices>
        <p className="mt-2 flex flex-wrap items-center gap-x-4 gap-y-2">
          <Button type="submit" variant="primary">
            Predict and run
          </Button>
          <Button variant="plain" className="px-0!" onClick={skip}>
            Run it without a prediction
          </Button>
        </p>
      </form>
      <noscript>
        <p>
          Predictions need JavaScript. <a href={`/demos/${scenario.id}`}>See the whole run</a>.
        </p>
      </noscript>
    </section>
  );
}

/** One question of the form, with its error message. */
function Choices({
  name,
  legend,
  error,
  className = '',
  children,
}: {
  name: Group;
  legend: ReactNode;
  /** `fixed` keeps the room of the message, so that the buttons below do not move. */
  error: 'open' | 'fixed' | null;
  className?: string;
  children: ReactNode;
}) {
  const id = useId();
  return (
    <fieldset className={`min-w-0 ${className}`} aria-describedby={error === 'open' ? id : undefined}>
      <legend>{legend}</legend>
      {error && (
        <p
          id={id}
          role="alert"
          className={`mt-1 border-l-2 border-ink pl-2.5 text-[0.9375rem] font-medium ${error === 'fixed' ? 'invisible' : ''}`}
        >
          {missingTexts[name]}
        </p>
      )}
      {children}
    </fieldset>
  );
}

function Result({
  posed,
  prediction,
  at,
  seen,
  onSeen,
}: {
  posed: Posed;
  prediction: Prediction;
  at: RunProgress;
  seen: boolean;
  onSeen: () => void;
}) {
  const right = prediction.given === posed.right;
  const saving = useSave();
  const brought = (saving.receipt && 'brought' in saving.receipt && saving.receipt.brought) || 0;
  const box = useRef<HTMLDivElement>(null);
  const sent = useRef(false);
  useEffect(() => {
    if (at.ended && !seen) onSeen();
  });

  useEffect(() => {
    if (sent.current) return;
    sent.current = true;
    // The pressed button is gone, so the focus moves to the result above the picture.
    box.current?.focus({ preventScroll: true });
    box.current?.scrollIntoView({ block: 'nearest' });
    void saving.save({ kind: 'prediction', input: prediction });
  });

  const given = posed.options.find(({ id }) => id === prediction.given)?.text ?? prediction.given;
  return (
    <div
      ref={box}
      tabIndex={-1}
      role="status"
      className="mb-4 max-w-[42rem] scroll-mt-4 border-y border-line py-3 outline-none"
    >
      <p className="text-[0.9375rem] text-muted">
        {posed.ask} {surenessThen[prediction.sureness]}: “{given}”.
      </p>
      {/* The progress and the outcome share one place, so that nothing moves. */}
      <div className="mt-1 grid grid-cols-[minmax(0,1fr)] *:[grid-area:1/1]">
        <p className={seen ? 'invisible' : 'font-[560]'}>
          {at.running || at.cursor === posed.until
            ? 'The demo is running.'
            : 'The demo is paused. Run it to the end to see the result.'}
          {/* The line under the player tells screen readers. Cut to one line, so that nothing moves. */}
          <span aria-hidden="true" className="block truncate text-[0.9375rem] leading-6 font-normal text-muted">
            {at.moment}
          </span>
          <span aria-hidden="true" className="mt-2 block h-0.5 bg-line">
            <span
              className="block h-full bg-ink"
              style={{ width: `${(100 * (at.cursor - posed.until)) / Math.max(1, at.steps - posed.until)}%` }}
            />
          </span>
        </p>
        <div className={seen ? '' : 'invisible'}>
          <p className="font-[560]">
            <Verdict right={right} /> {posed.told}
          </p>
          {/* Its room is always kept, or the height would give the outcome away. */}
          <p className={right ? 'invisible' : ''}>
            <MissButton miss={{ kind: 'prediction', id: posed.question, of: posed.demo }} />
          </p>
          <div className="mt-1 min-h-12 text-[0.9375rem] leading-6 sm:min-h-6">
            {saving.state === 'saved' && (
              <p>
                {brought > 0 ? (
                  <>
                    You were certain, so{' '}
                    {brought === 1 ? 'a card from this lesson comes' : `${brought} cards from this lesson come`} first
                    in your <Link href="/review">next review</Link>.
                  </>
                ) : (
                  <>
                    Saved. See <Link href="/progress">how often you are right when you are sure</Link>.
                  </>
                )}
              </p>
            )}
          </div>
        </div>
      </div>
    </div>
  );
}

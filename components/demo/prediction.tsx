'use client';
// Asks before it tells: the picture of a demo and its explanation stay folded until the reader has predicted the
// outcome. The fold also opens without script, for a search in the page, and in print.
import { type ReactNode, type RefObject, useEffect, useId, useRef, useState } from 'react';
import { ComesBack } from '#components/sync/comes-back.tsx';
import { Button } from '#components/ui/button.tsx';
import { useTask } from '#components/ui/lesson-screen.ts';
import { Verdict } from '#components/ui/verdict.tsx';
import { save } from '#lib/browser/save.ts';
import { newId } from '#lib/browser/storage/id.ts';
import type { Posed } from '#lib/quiz/prediction.ts';
import type { Sureness } from '#lib/quiz/sureness.ts';
import { SurenessChoice, surenessIn } from './sureness-choice.tsx';

/** `given` is null if the reader skipped the question. */
type Answer = { readonly given: string | null };

/** So that a reader who comes back from a demo's page is not asked again. */
const answers = new Map<string, Answer>();

type Props = { posed: Posed; name: string; children: ReactNode };

export function AskFirst({ posed, name, children }: Props): ReactNode {
  const key = `${posed.demo} ${posed.question}`;
  const [answer, setAnswer] = useState(() => answers.get(key));
  const box = useRef<HTMLElement>(null);
  const hasJustAnswered = useRef(false);
  const reveal = (given: string | null, movesFocus: boolean): void => {
    answers.set(key, { given });
    hasJustAnswered.current = movesFocus;
    setAnswer({ given });
  };
  useEffect(() => {
    if (!answer || !hasJustAnswered.current) return;
    // The pressed button is gone, so the focus moves to the result.
    box.current?.focus({ preventScroll: true });
    box.current?.scrollIntoView({ block: 'start' });
  }, [answer]);
  const predict = (given: string, sureness: Sureness): void => {
    reveal(given, true);
    const input = { id: newId(), demo: posed.demo, question: posed.question, given, sureness };
    void save({ kind: 'prediction', input });
    if (given !== posed.right)
      void save({ kind: 'miss', input: { kind: 'prediction', id: posed.question, of: posed.demo } });
  };
  const form = useRef<HTMLFormElement>(null);
  function pass(): void {
    reveal(null, false);
    // There is no result to scroll to.
    box.current?.focus({ preventScroll: true });
  }
  const skip = { words: 'Skip the prediction', press: pass };
  const press = (): void => form.current?.requestSubmit();
  const isInBar = useTask(answer ? null : { words: 'Show what happens', press, skip }) !== null;
  return (
    <section ref={box} tabIndex={-1} aria-label={name} className="scroll-mt-16 outline-none">
      <div className="font-sans text-base leading-normal print:hidden">
        {!answer && <PredictionForm posed={posed} predict={predict} form={form} isInBar={isInBar} />}
        <div role="status">{answer?.given && <Result posed={posed} given={answer.given} />}</div>
      </div>
      <details
        open={answer !== undefined}
        suppressHydrationWarning
        onToggle={({ currentTarget, target }) => {
          if (target !== currentTarget || !currentTarget.open || answer) return;
          reveal(null, currentTarget.contains(document.activeElement));
        }}
      >
        <summary
          hidden={answer !== undefined || isInBar}
          className="flex min-h-11 w-fit list-none items-center font-sans text-base text-accent underline underline-offset-4 print:hidden [&::-webkit-details-marker]:hidden"
        >
          Skip the prediction
        </summary>
        {children}
      </details>
    </section>
  );
}

type FormProps = {
  posed: Posed;
  predict: (given: string, sureness: Sureness) => void;
  form: RefObject<HTMLFormElement | null>;
  /** The thumb's bar submits it. Its own button stays hidden in it, so that Enter in a field works. */
  isInBar: boolean;
};

function PredictionForm({ posed, predict, form, isInBar }: FormProps): ReactNode {
  // `mended` keeps the room of the message, so that the options do not move.
  const [fault, setFault] = useState<'missing' | 'mended' | null>(null);
  const faultId = useId();
  const submit = (entries: FormData): void => {
    if (entries.has('given')) predict(String(entries.get('given')), surenessIn(entries));
    else {
      setFault('missing');
      form.current?.querySelector('input')?.focus();
    }
  };
  return (
    // React replays a submission made before hydration by calling `action`.
    <form
      ref={form}
      noValidate
      action={submit}
      onSubmit={(event) => {
        event.preventDefault();
        submit(new FormData(event.currentTarget));
      }}
      className="border-t border-ink pt-2"
    >
      <p className="text-[0.8125rem] text-muted">Predict</p>
      <fieldset
        className="min-w-0"
        aria-describedby={fault === 'missing' ? faultId : undefined}
        onChange={() => setFault(fault && 'mended')}
      >
        <legend className="font-[560]">{posed.ask}</legend>
        {fault && (
          <p
            id={faultId}
            role="alert"
            className={`mt-1 border-l-2 border-ink pl-2.5 text-[0.9375rem] font-medium ${fault === 'mended' ? 'invisible' : ''}`}
          >
            Choose the outcome that you expect.
          </p>
        )}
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
      </fieldset>
      <SurenessChoice />
      <Button type="submit" variant="primary" className={isInBar ? 'hidden!' : 'mt-2'}>
        Show what happens
      </Button>
    </form>
  );
}

/** A prediction comes before its explanation, so a miss is not called wrong. */
function Result({ posed, given }: { posed: Posed; given: string }): ReactNode {
  const right = given === posed.right;
  return (
    <div className="mb-4 border-y border-line py-3">
      <p className="font-[560]">
        {right ? <Verdict right /> : 'It goes differently.'} {posed.told}
      </p>
      {!right && (
        <p className="text-[0.9375rem] text-muted">
          You said: “{posed.options.find(({ id }) => id === given)?.text}”. <ComesBack ids={[posed.demo]} />
        </p>
      )}
    </div>
  );
}

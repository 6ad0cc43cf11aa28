'use client';
// Asks before it tells: the picture of a demo and its explanation stay folded until the reader has predicted the
// outcome. The fold also opens without script, for a search in the page, and in print.
import Link from 'next/link';
import { type FormEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { useSave } from '#components/sync/use-save.ts';
import { Button } from '#components/ui/button.tsx';
import { Verdict } from '#components/ui/verdict.tsx';
import { save } from '#lib/browser/save.ts';
import { newId } from '#lib/browser/storage/id.ts';
import { type Sureness, surenessWords } from '#lib/quiz/calibration.ts';
import type { Posed } from '#lib/quiz/prediction.ts';

/** `given` is null if the reader skipped the question. */
type Answer = { readonly given: string | null };

/** So that a reader who comes back from a demo's page is not asked again. */
const answers = new Map<string, Answer>();

type Props = { posed: Posed; name: string; children: ReactNode };

export function AskFirst({ posed, name, children }: Props): ReactNode {
  const key = `${posed.demo} ${posed.question}`;
  const [answer, setAnswer] = useState(() => answers.get(key));
  const saving = useSave();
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
    void saving.save({ kind: 'prediction', input });
    if (given !== posed.right)
      void save({ kind: 'miss', input: { kind: 'prediction', id: posed.question, of: posed.demo } });
  };
  const brought = (saving.receipt && 'brought' in saving.receipt && saving.receipt.brought) || 0;
  return (
    <section ref={box} tabIndex={-1} aria-label={name} className="scroll-mt-16 outline-none">
      <div className="font-sans text-base leading-normal print:hidden">
        {!answer && <PredictionForm posed={posed} predict={predict} />}
        <div role="status">{answer?.given && <Result posed={posed} given={answer.given} brought={brought} />}</div>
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
          hidden={answer !== undefined}
          className="flex min-h-11 w-fit list-none items-center font-sans text-base text-accent underline underline-offset-4 print:hidden [&::-webkit-details-marker]:hidden"
        >
          Skip the prediction
        </summary>
        {children}
      </details>
    </section>
  );
}

type Group = 'given' | 'sureness';
const missingTexts: Record<Group, string> = {
  given: 'Choose the outcome that you expect.',
  sureness: 'Say how sure you are, even if it is a guess.',
};

type FormProps = { posed: Posed; predict: (given: string, sureness: Sureness) => void };

function PredictionForm({ posed, predict }: FormProps): ReactNode {
  const [missing, setMissing] = useState<readonly Group[]>([]);
  const [fixed, setFixed] = useState<readonly Group[]>([]);
  const form = useRef<HTMLFormElement>(null);
  const submit = (entries: FormData): void => {
    const unanswered = (['given', 'sureness'] as const).filter((group) => !entries.has(group));
    setMissing(unanswered);
    setFixed([]);
    const [first] = unanswered;
    if (first === undefined) predict(String(entries.get('given')), Number(entries.get('sureness')) as Sureness);
    else form.current?.querySelector<HTMLInputElement>(`[name=${first}]`)?.focus();
  };
  const answered = ({ target }: FormEvent<HTMLFormElement>) =>
    setFixed((before) => [...before, (target as HTMLInputElement).name as Group]);
  const errorOf = (group: Group) => (missing.includes(group) ? (fixed.includes(group) ? 'fixed' : 'open') : null);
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
      onChange={answered}
      className="border-t border-ink pt-2"
    >
      <p className="text-[0.8125rem] text-muted">Predict</p>
      <Choices name="given" error={errorOf('given')} legend={<span className="font-[560]">{posed.ask}</span>}>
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
      <Button type="submit" variant="primary" className="mt-2">
        Show what happens
      </Button>
    </form>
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

/** `brought`: how many cards come first in the next review, because the reader was certain and wrong. */
function Result({ posed, given, brought }: { posed: Posed; given: string; brought: number }): ReactNode {
  const right = given === posed.right;
  return (
    <div className="mb-4 border-y border-line py-3">
      <p className="font-[560]">
        <Verdict right={right} /> {posed.told}
      </p>
      {!right && (
        <p className="text-[0.9375rem] text-muted">
          You said: “{posed.options.find(({ id }) => id === given)?.text}”. It comes back in your review.
        </p>
      )}
      {brought > 0 && (
        <p className="text-[0.9375rem] text-muted">
          You were certain, so{' '}
          {brought === 1 ? 'a card from this lesson comes' : `${brought} cards from this lesson come`} first in your{' '}
          <Link href="/review">next review</Link>.
        </p>
      )}
    </div>
  );
}

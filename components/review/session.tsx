'use client';
// A review: one card, its answer, four grades. Everything can be done from the keyboard, and nothing waits for the network.
import Link from 'next/link';
import { useCallback, useEffect, useMemo, useReducer, useRef, useState } from 'react';
import type { Backing } from '#components/cards/backing.ts';
import { CardBacking } from '#components/cards/card-backing.tsx';
import { cardKindWords } from '#components/cards/card-kind.ts';
import { TypedAnswer } from '#components/cards/typed-answer.tsx';
import type { Chosen } from '#components/deck/study-head.tsx';
import { serverTime } from '#components/shell/server-time.ts';
import { refreshMe } from '#components/shell/use-me.ts';
import { showProgress } from '#components/tonight/session-store.ts';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
import { isShortcut } from '#components/ui/shortcut.ts';
import type { Faces } from '#lib/study/card-face.ts';
import type { LocalDay } from '#lib/study/day.ts';
import { countsOf, remaining } from '#lib/study/queue.ts';
import type { GradeNumber } from '#lib/study/schedule.ts';
import { EndScreen } from './end-screen.tsx';
import { GradeBar } from './grade-bar.tsx';
import { browserStorage, makeOutbox, type Send, useOutboxState } from './outbox.ts';
import { nextDateOf, type QueuedCard, shownCard, startSession, step } from './session-state.ts';
import { TypedVerdict } from './typed-verdict.tsx';

type SessionProps = {
  readonly viewerId: string;
  readonly cards: readonly QueuedCard[];
  /** Null in a review of the due cards. */
  readonly chosen: Chosen | null;
  readonly lessonTitles: Readonly<Record<string, string>>;
  /** The backing of each card, by the id of the card. */
  readonly backings: Readonly<Record<string, Backing>>;
  /** For cards whose numbers change: what they ask each time. */
  readonly faces: Faces;
  readonly nextDue: number | null;
  /** When the server rendered this page. */
  readonly now: number;
  readonly today: LocalDay;
  readonly send: Send;
};

/** Counts a card once, however often it came back. */
const countCards = (done: readonly { readonly cardId: string }[]) => new Set(done.map(({ cardId }) => cardId)).size;

export function Session(props: SessionProps) {
  const { viewerId, cards, chosen, lessonTitles, backings, faces, nextDue, today, send } = props;
  /** From the first render, since the server may render the page again during the session. */
  const [madeAt] = useState(props.now);
  const [state, dispatch] = useReducer(step, null, () => startSession(cards, madeAt, today, faces));
  const [now, setNow] = useState(madeAt);
  /** Also from the first render. */
  const [ownChoice] = useState(chosen);
  /** The typed answer, if the card asks for a number. */
  const [typed, setTyped] = useState<number | null>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  const outbox = useMemo(
    () =>
      makeOutbox(
        (operation) => send({ ...operation, viewerId }),
        browserStorage(viewerId),
        (operation, answer) => {
          refreshMe();
          if (answer.kind !== 'stale' && answer.kind !== 'saved') {
            return dispatch({ kind: 'refused', cardId: operation.cardId });
          }
          const { kind, version, memory, aside } = answer;
          dispatch({ kind, cardId: operation.cardId, version, memory, aside, now: serverTime(madeAt) });
        },
      ),
    [madeAt, send, viewerId],
  );
  const sending = useOutboxState(outbox);
  const last = state.done.at(-1);
  const current = shownCard(state);
  const backing = current ? backings[current.id] : undefined;
  const left = remaining(state.cards, now, state.today);
  const counts = countsOf(left);
  // A learning card comes back once more, so it counts as half done.
  const open = left.length - counts.learning / 2;
  const part = state.cards.length === 0 ? 0 : 1 - open / state.cards.length;
  useEffect(() => showProgress('cards', part), [part]);

  const reveal = useCallback(
    (answer: number | null = null) => {
      setTyped(answer);
      setNow(serverTime(madeAt));
      dispatch({ kind: 'reveal' });
    },
    [madeAt],
  );

  const grade = useCallback(
    (given: GradeNumber) => {
      if (!current || !state.revealed) return;
      const at = serverTime(madeAt);
      const { id: cardId, version: seenVersion } = current;
      outbox.push({ kind: 'grade', reviewId: crypto.randomUUID(), cardId, seenVersion, grade: given });
      dispatch({ kind: 'grade', grade: given, now: at });
      setNow(at);
    },
    [current, madeAt, outbox, state.revealed],
  );

  const setAside = useCallback(() => {
    if (!current) return;
    const at = serverTime(madeAt);
    const { id: cardId, version: seenVersion } = current;
    outbox.push({ kind: 'aside', reviewId: crypto.randomUUID(), cardId, seenVersion });
    dispatch({ kind: 'aside', now: at });
    setNow(at);
  }, [current, madeAt, outbox]);

  const undo = useCallback(() => {
    const card = state.cards.find(({ id }) => id === last?.cardId);
    if (!card) return;
    outbox.push({ kind: 'undo', reviewId: crypto.randomUUID(), cardId: card.id, seenVersion: card.version });
    // The typed answer belongs to another question.
    setTyped(null);
    const at = serverTime(madeAt);
    dispatch({ kind: 'undo', now: at });
    setNow(at);
  }, [last, madeAt, outbox, state.cards]);

  useEffect(() => {
    function press(event: KeyboardEvent) {
      if (!isShortcut(event)) return;
      const onControl = event.target instanceof HTMLElement && event.target.closest('a, button, summary') !== null;
      if (event.key === 'u') return undo();
      if (event.key === 's') return setAside();
      if ((event.key === ' ' || event.key === 'Enter') && !onControl && current && !state.revealed) {
        event.preventDefault();
        reveal();
      }
      if (state.revealed && ['1', '2', '3', '4'].includes(event.key)) grade(Number(event.key) as GradeNumber);
    }
    window.addEventListener('keydown', press);
    return () => window.removeEventListener('keydown', press);
  }, [current, grade, reveal, setAside, state.revealed, undo]);

  // Each new card takes the focus, even the same card again, so that a screen reader reads it and the keyboard starts there.
  const shown = current && `${current.id} ${current.memory.reps}`;
  const first = useRef(true);
  useEffect(() => {
    if (shown !== null && !first.current) heading.current?.focus();
    first.current = false;
  }, [shown]);

  return (
    <div>
      <div className="flex min-h-9 flex-wrap items-baseline justify-between gap-x-6 text-sm text-muted">
        <p>
          <span className="tabular-nums">{counts.fresh}</span> new,{' '}
          <span className="tabular-nums">{counts.learning}</span> learning,{' '}
          <span className="tabular-nums">{counts.review}</span> to review
        </p>
        <p role="status">
          {sending.foreign
            ? `${sending.waiting} not saved: a different account is now signed in. Reload the page.`
            : sending.failing
              ? `${sending.waiting} not saved yet: the server is not answering. You can keep going while the page retries.`
              : sending.waiting > 0
                ? 'Saving…'
                : last
                  ? last.grade === null
                    ? 'Set aside, and saved'
                    : 'Saved'
                  : ''}
        </p>
      </div>
      {state.notice && (
        <p role="alert" className="mt-3 border-l-2 border-ink pl-4">
          {state.notice}
        </p>
      )}
      {current ? (
        <section aria-label="Card" className="mt-4 flex min-h-[22rem] flex-col border-t border-ink pt-6">
          <h2
            ref={heading}
            tabIndex={-1}
            className="font-serif text-[1.625rem] leading-snug font-[560] text-balance outline-none"
          >
            <InlineCode text={current.card.question} />
          </h2>
          {(current.card.kind !== 'question' || current.card.depth !== 'mid') && (
            <p className="mt-2 text-sm text-muted">{cardKindWords(current.card)}</p>
          )}
          {current.front && (
            <p className="mt-2 text-sm text-muted">
              This card comes first because you were certain about a prediction in its lesson and got it wrong.
            </p>
          )}
          <div aria-live="polite" className="mt-6 min-h-28">
            {state.revealed && (
              <>
                <TypedVerdict card={current.card} typed={typed} />
                <p className="font-serif text-xl leading-relaxed">
                  <InlineCode text={current.card.answer} />
                </p>
                <p className="mt-4 text-sm text-muted">
                  {current.card.practice ? 'You missed this in an answer. See' : 'From'}{' '}
                  <Link
                    href={`/lessons/${current.card.lesson}${current.card.heading ? `#${current.card.heading}` : ''}`}
                  >
                    {lessonTitles[current.card.lesson]}
                  </Link>
                  {current.card.demo && (
                    <>
                      , shown in <Link href={`/demos/${current.card.demo}`}>this demo</Link>
                    </>
                  )}
                </p>
                {backing && <CardBacking {...backing} />}
              </>
            )}
          </div>
          <div className="mt-auto pt-6">
            {state.revealed ? (
              <GradeBar cardId={current.id} memory={current.memory} now={now} today={state.today} grade={grade} />
            ) : current.card.value !== undefined ? (
              <TypedAnswer key={shown} card={current.card} commit={reveal} />
            ) : (
              <Button variant="primary" onClick={() => reveal()} className="w-full sm:w-auto">
                Show answer <Kbd>space</Kbd>
              </Button>
            )}
          </div>
        </section>
      ) : (
        <EndScreen
          graded={countCards(state.done.filter(({ grade: given }) => given !== null))}
          aside={countCards(state.done.filter(({ grade: given }) => given === null))}
          next={nextDateOf(state, nextDue)}
          today={state.today.date}
          chosen={ownChoice}
        />
      )}
      <p className="mt-4 flex min-h-11 flex-wrap justify-between gap-x-6">
        {last ? (
          <Button variant="plain" size="small" className="px-0!" onClick={undo}>
            {last.grade === null ? 'Undo setting aside' : 'Undo the last grade'} <Kbd>u</Kbd>
          </Button>
        ) : (
          <span />
        )}
        {current && (
          <Button variant="plain" size="small" className="px-0! text-muted! hover:text-ink!" onClick={setAside}>
            Set aside <Kbd>s</Kbd>
          </Button>
        )}
      </p>
      {current && !ownChoice && (
        <p className="mt-6 border-t border-line pt-2 text-sm" data-leads-away="">
          <Link href="/review/deck" prefetch={false} className="inline-flex min-h-11 items-center">
            Your deck
          </Link>
        </p>
      )}
    </div>
  );
}

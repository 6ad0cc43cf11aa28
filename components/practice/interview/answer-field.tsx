'use client';
// A field to speak or type into, with its clock. The text stays until the server has it.
import { type FormEvent, Fragment, type KeyboardEvent, type ReactNode, useId, useRef, useState } from 'react';
import { OtherDrafts } from '#components/sync/other-drafts.tsx';
import { TextArea } from '#components/sync/text-area.tsx';
import { Button } from '#components/ui/button.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
import { dropSecondKey, pressOnce } from '#components/ui/press-once.ts';
import { Actions, headingId, mainButtonClass } from '#components/ui/screen.tsx';
import { keyOf } from '#components/ui/shortcut.ts';
import { useHydrated } from '#components/ui/use-hydrated.ts';
import { useRetry } from '#components/ui/use-retry.ts';
import { useDraft } from '#lib/browser/drafts/use-draft.ts';
import { unlessRefused } from '#lib/browser/outbox/watch-posts.ts';
import { refusalOf, refusals } from '#lib/practice/interview/wording.ts';
import { Countdown } from '../field/countdown.tsx';
import { type FieldPress, pressesOf } from '../field/presses.ts';
import { useSpeech } from '../field/use-speech.ts';
import { VoiceLine, VoiceQuestion } from '../field/voice-consent.tsx';
import { useStopwatch } from '../stopwatch.ts';

/** A message in the bar is seen however far the page has scrolled. */
const barMessageClass = 'mb-1.5 w-full border-l-2 border-ink pl-3';
const offlineWithoutText = 'Not saved yet: the server did not answer. This page keeps trying.';

type Props = {
  readonly draftName: string;
  /** The time to aim for; null for no clock. */
  readonly seconds: number | null;
  readonly rows: number;
  readonly label?: string;
  readonly button?: string;
  readonly initial?: string | undefined;
  /** Words that the learner has said before, which one press puts into the empty field. */
  readonly earlier?: string | undefined;
  /** Resolves to null once the text is saved, or else to the reason. */
  readonly onDone: (text: string, seconds: number) => Promise<string | null>;
  /** Lets the learner go on without text. Resolves like `onDone`. */
  readonly onAloud?: ((seconds: number) => Promise<string | null>) | undefined;
  /** Why a text is not worth sending, if it is not an answer. */
  readonly refuse?: (text: string) => string | null;
  /** For a browser without script: where the form posts, and why the last post was refused. */
  readonly action?: (form: FormData) => void;
  readonly refusal?: string | undefined;
  /** News from another device. It goes into the bar, so the field stays in its place. */
  readonly news?: ReactNode;
  /** One short button for the bar, beside the main one. */
  readonly children?: ReactNode;
};

export function AnswerField(props: Props) {
  const { draftName, seconds, rows, label = 'Your answer', button = 'Done', initial = '', onDone, onAloud } = props;
  const id = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const mainButton = useRef<HTMLButtonElement>(null);
  const watch = useStopwatch();
  const [message, setMessage] = useState(props.refusal ?? null);
  const [isSending, setSending] = useState(false);
  const [isDictated, setDictated] = useState(false);
  const isHydrated = useHydrated();
  const speech = useSpeech((spoken, isLate) => {
    setDictated(true);
    write(spoken, !isLate);
    requestAnimationFrame(() => field.current?.scrollTo(0, field.current.scrollHeight));
  }, setMessage);
  const isListening = speech.state === 'listening';
  const isAsking = speech.state === 'asking';
  const isBusy = isListening || isSending || message === refusals.offline;
  const { value, change, drop, others } = useDraft(
    draftName,
    { text: initial },
    {
      parse: ({ text }) => (typeof text === 'string' && text.trim() !== '' ? { text } : null),
      textOf: ({ text }) => text,
      // The learner may have typed before the page was hydrated.
      mayOpen: ({ text }) => [text, initial].includes(field.current?.value ?? initial),
      isBusy,
      watch,
    },
  );
  const { text } = value;
  const isEmpty = text.trim() === '';
  const canSpeak = speech.state === 'available';
  const news = props.news || (others.length > 0 && !isBusy && 'Another draft is below this field.');
  const shownMessage = message === refusals.offline ? unlessRefused(isEmpty ? offlineWithoutText : message) : message;
  const { main, beside, below } = pressesOf({
    // Without script, the main button posts whatever was typed.
    isEmpty: isEmpty && (isHydrated || !props.action),
    clock: seconds === null ? 'none' : watch.running ? 'running' : watch.seconds > 0 || !isEmpty ? 'paused' : 'ready',
    speech: speech.state,
    isSending: isSending || message === refusals.offline,
    offersAloud: onAloud !== undefined,
    hasEarlier: Boolean(props.earlier?.trim()),
  });
  const presses: Record<FieldPress, readonly [label: string, run: () => unknown]> = {
    done: [button, send],
    aloud: ['I said it aloud', send],
    start: ['Start the clock', watch.start],
    resume: ['Resume', watch.start],
    pause: ['Pause', pause],
    speak: ['Speak', speak],
    allow: ['Allow and speak', speak],
    download: [speech.state === 'installing' ? 'Downloading…' : 'Download dictation', speech.install],
    earlier: ['Insert my earlier words', takeEarlier],
  };

  useRetry(message === refusals.offline, send);

  function write(next: string, startsClock = true): void {
    change({ text: next });
    if (startsClock) watch.start();
  }

  function type(typed: string): void {
    // The next spoken words would overwrite the edit.
    speech.abort();
    setMessage(null);
    setDictated(false);
    write(typed);
  }

  function takeEarlier(): void {
    type(props.earlier ?? '');
    field.current?.focus();
  }

  function speak(): void {
    setMessage(null);
    if (speech.start(text)) watch.start();
    else mainButton.current?.focus();
  }

  /** Resolves to the text with the last spoken words. */
  async function pause(): Promise<string> {
    watch.stop();
    return (await speech.finish()) ?? text;
  }

  async function save(whole: string): Promise<string | null> {
    if (onAloud && whole.trim() === '') return onAloud(watch.seconds);
    return (props.refuse ?? refusalOf)(whole) ?? onDone(whole, watch.seconds);
  }

  async function send(): Promise<void> {
    setMessage(null);
    setSending(true);
    const refusal = await save(await pause()).catch(() => refusals.offline);
    if (refusal === null) return drop();
    setMessage(refusal);
    setSending(false);
    // Offline, the text needs no change, and is sent again by itself.
    if (refusal === refusals.offline) return;
    // On a phone, the field can be hidden behind the bar.
    field.current?.focus({ preventScroll: true });
    field.current?.scrollIntoView({ block: 'center' });
  }

  function submit(event: FormEvent): void {
    event.preventDefault();
    if (!isSending) presses[main][1]();
  }

  function decline(): void {
    speech.decline();
    mainButton.current?.focus();
  }

  const quietButton = (press: FieldPress, className = ''): ReactNode => (
    <Button
      variant="plain"
      size="small"
      className={className}
      disabled={isSending}
      onClick={presses[press][1]}
      {...pressOnce}
    >
      {presses[press][0]}
    </Button>
  );

  return (
    <form
      action={props.action}
      onSubmit={submit}
      onKeyDown={submitByKey}
      className="mt-6 in-data-current:mt-3 flex max-w-[46rem] scroll-mb-4 flex-col"
    >
      <div className="mb-2 flex flex-wrap items-baseline gap-x-3 text-[0.9375rem]">
        <label htmlFor={id} className="font-medium">
          {label}
        </label>
        <span role="status" className="grow text-accent">
          {isListening && 'Listening'}
        </span>
        {/* It can appear late, so it shares the label's line, where it moves nothing. */}
        {beside && quietButton(beside, '-mx-2 -my-3 self-center')}
        {seconds !== null && <Countdown seconds={seconds} taken={watch.seconds} isTyped={!isEmpty && !isDictated} />}
      </div>
      <TextArea
        ref={field}
        id={id}
        name="text"
        rows={rows}
        value={text}
        readOnly={isSending}
        onChange={({ target }) => type(target.value)}
        placeholder={canSpeak || isListening ? 'Speak or type' : 'Type, or use your keyboard’s microphone'}
        aria-describedby={`${headingId} ${id}-message`}
        // While it listens, a low field keeps the newest words above the bar.
        className={`field in-data-current:field-sizing-content in-data-current:min-h-28 max-sm:placeholder-shown:h-28 px-3.5 py-3 font-serif text-lg/normal -outline-offset-1 placeholder:text-muted sm:text-xl/normal ${isListening ? 'max-sm:h-28' : ''}`}
      />
      {/* The row keeps its height when “I said it aloud” moves to the bar, so the bar stays under the pointer. */}
      <div className={`-mx-3 flex flex-wrap ${(onAloud && seconds !== null) || props.earlier ? 'sm:min-h-9' : ''}`}>
        {below.map((press) => (
          <Fragment key={press}>{quietButton(press)}</Fragment>
        ))}
      </div>
      {speech.sendsAudio && <VoiceLine maker={speech.maker} onTurnOff={decline} />}
      <OtherDrafts others={isBusy ? [] : others} />
      <Actions>
        <p aria-live="polite" className={news && !message ? `${barMessageClass} text-[0.9375rem]` : 'sr-only'}>
          {news}
        </p>
        <p id={`${id}-message`} role="alert" className={message || isAsking ? barMessageClass : 'sr-only'}>
          {isAsking ? <VoiceQuestion maker={speech.maker} /> : shownMessage}
        </p>
        <Button
          type="submit"
          variant="primary"
          aria-disabled={isSending}
          // A replayed press meant “Done”, and must not start the microphone or the clock.
          onClick={(event) => isEmpty && !event.isTrusted && event.preventDefault()}
          ref={mainButton}
          className={mainButtonClass}
          {...pressOnce}
        >
          {main === 'speak' && <span className="size-2.5 rounded-full bg-current" />}
          {isSending ? 'Saving…' : presses[main][0]} <Kbd>ctrl enter</Kbd>
        </Button>
        {isAsking ? (
          <Button className="min-h-13 max-[359px]:px-2" onClick={decline} {...pressOnce}>
            No, thanks
          </Button>
        ) : (
          props.children
        )}
      </Actions>
    </form>
  );
}

function submitByKey(event: KeyboardEvent<HTMLFormElement>): void {
  if (keyOf(event.nativeEvent) !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  if (event.repeat) return;
  dropSecondKey(event.nativeEvent);
  event.currentTarget.requestSubmit();
}

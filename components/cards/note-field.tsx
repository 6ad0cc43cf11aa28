'use client';
// A note on a card or a lesson, written in place. It saves itself.
import { type ReactNode, useEffect, useId, useRef, useState, useSyncExternalStore } from 'react';
import { flushSync } from 'react-dom';
import { TextArea } from '#components/sync/text-area.tsx';
import { Button } from '#components/ui/button.tsx';
import { keyOf } from '#components/ui/shortcut.ts';
import { catchUpNote, type NoteKey, statusOf, subscribeToNotes, writeNote, writtenText } from '#lib/browser/notes.ts';
import { onChange } from '#lib/browser/offline/on-change.ts';
import { onReturn } from '#lib/browser/offline/on-return.ts';
import { outbox } from '#lib/browser/outbox/outbox.ts';
import { userChanged } from '#lib/browser/storage/browser-user.ts';
import { maxNote } from '#lib/cards/note.ts';

const statusWords: Readonly<Record<string, string>> = {
  saved: 'Saved',
  offline: 'Kept on this device until you are online',
  'too-long': 'Not saved: shorten it',
  'wrong-user': 'Kept on this device until you sign in again',
  'no-such-subject': 'Not saved: this card was deleted',
};

const onServer = (): undefined => undefined;

/** `text` is the note as the server knew it: just now if it `isFresh`, and else when it made the page. */
export function NoteField({ text, isFresh = false, ...key }: NoteKey & { text: string; isFresh?: boolean }): ReactNode {
  const shown = useSyncExternalStore(subscribeToNotes, () => writtenText(key.about), onServer) ?? text;
  const status = useSyncExternalStore(subscribeToNotes, () => statusOf(key.about), onServer);
  const [openFor, setOpenFor] = useState<string | null>(null);
  const field = useRef<HTMLTextAreaElement>(null);
  const id = useId();

  const isOpen = openFor === key.about;
  useEffect(() => {
    const catchUp = (): Promise<boolean> => catchUpNote(key.about);
    // What this tab remembers from an earlier page may be older than `text`.
    const isCurrent = isFresh && !isOpen && writtenText(key.about) === undefined;
    if (!isOpen) return onChange(catchUp, { isCurrent, isImmediate: true });
    // The first keys after a pause wait for the text, so an open field does not ask first whether it has changed.
    void catchUp();
    return onReturn(catchUp);
  }, [key.about, isFresh, isOpen]);
  // After a join on another device, the note can arrive before this tab knows its new user.
  useEffect(() => userChanged.subscribe(() => catchUpNote(key.about)), [key.about]);

  function open(): void {
    flushSync(() => setOpenFor(key.about));
    field.current?.focus();
  }

  if (shown === '' && !isOpen) {
    return (
      <Button variant="plain" size="small" className="px-0! print:hidden" onClick={open}>
        Add a note
      </Button>
    );
  }
  return (
    <div className="w-full max-w-[36rem] pt-2">
      <p className="mb-1 flex justify-between gap-x-4 text-sm text-muted">
        <label htmlFor={id} className="shrink-0">
          Your note
        </label>
        <span aria-live="polite">
          {shown.length >= maxNote && `Full at ${maxNote.toLocaleString('en')} characters. `}
          {status && statusWords[status]}
        </span>
      </p>
      <TextArea
        ref={field}
        id={id}
        value={shown}
        rows={3}
        maxLength={maxNote}
        className="field block max-h-80 field-sizing-content text-base"
        onFocus={() => setOpenFor(key.about)}
        onChange={({ target }) => writeNote(key, shown, target.value)}
        onBlur={() => outbox.flush()}
        // Gives the keys back to the review.
        onKeyDown={(event) => keyOf(event.nativeEvent) === 'Escape' && event.currentTarget.blur()}
      />
    </div>
  );
}
